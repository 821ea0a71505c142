<script setup lang="ts">
import { computed } from 'vue'
import { RecordDisputeLimits } from '../../api/lengths'
import { emptyPerson, resolvePerson, type PersonEntry } from '../../care/casePerson'
import CasePersonField from '../../care/CasePersonField.vue'
import ViolenceField from '../../case/proceedings/ViolenceField.vue'
import { t } from '../../case/mediation/words'
import { t as shared } from '../../case/proceedings/words'
import { findCategoryServing, selectableCategories } from '../../district/categories'
import CategoryField from '../../pickers/CategoryField.vue'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { readHomes } from '../../place/offlineLedger'
import { emptyPlace, toRequestFields } from '../../place/place'
import PlaceField from '../../place/PlaceField.vue'
import { navigate } from '../../router/router'
import { hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { nameOf } from '../../words/words'
import Frame from '../Frame.vue'

// Records a dispute, and its agreement if it was settled on the spot. A grid worker needs no network.

const FOLLOW_UP_DAYS = 7

const isAtDesk = hasRole('clerk') || (hasRole('committee') && !hasRole('grid_worker'))
const deskPath = hasRole('clerk') ? '/desk/window' : '/desk/orders'
const form = useForm({
  draft: 'dispute',
  initial: {
    text: '',
    category: '',
    parties: [{ entry: emptyPerson() }, { entry: emptyPerson() }],
    place: emptyPlace(),
    violence: null as boolean | null,
    settled: false,
    terms: '',
    followUpOn: localDay(FOLLOW_UP_DAYS),
  },
})
const { values } = form
const homes = hasRole('clerk') || hasRole('grid_worker') ? readHomes().data : null
const kinds = computed(() => selectableCategories.value.filter(({ procedure }) => procedure === 'dispute'))
/** Between neighbours unless another is chosen. In a district without categories of disputes, the centre chooses. */
const category = computed({
  get: () =>
    [values.category, findCategoryServing('neighbour_dispute')].find(code =>
      kinds.value.some(each => each.code === code),
    ) ?? '',
  set: code => (values.category = code),
})
const homeOf = ({ household, isUnregistered }: PersonEntry) =>
  isUnregistered ? undefined : homes?.value?.items.find(({ code }) => code === household)
/** The dispute's place is the first home among its parties. */
const home = computed(() => values.parties.map(({ entry }) => homeOf(entry)).find(Boolean))
/** The committee has no list of homes, so the server looks this one up. */
const household = computed(() =>
  values.parties.map(({ entry }) => !homes && !entry.isUnregistered && entry.household).find(Boolean),
)
const needsPlace = computed(
  () =>
    !home.value && !household.value && (!!values.violence || values.parties.every(({ entry }) => entry.isUnregistered)),
)

/** Return the parties that have an id, and words for the others: offline, only a home or a name may be known. */
async function identifyParties() {
  const ids: string[] = []
  const others: string[] = []
  for (const { entry } of values.parties) {
    const description = entry.isUnregistered ? `${entry.name} ${entry.phone}`.trim() : nameOf(homeOf(entry))
    const id =
      isAtDesk && !values.violence ? await resolvePerson(entry, form.post) : !entry.isUnregistered && entry.person
    if (id) ids.push(id)
    if (description && (!id || !category.value)) others.push(description)
    else if (!id && !values.violence) throw new Error(t.needsParties)
  }
  return { ids, others }
}

async function save() {
  const { ids, others } = await identifyParties()
  const place = home.value
    ? { ...emptyPlace(), grid: home.value.building ?? home.value.grid, home: home.value }
    : values.place
  // Only a dispute shows its parties and terms, so a case that has no category yet needs them in its text.
  const termsInText = values.settled && !category.value ? `\n${values.terms}` : ''
  const body = {
    ...(household.value ? { household: household.value } : toRequestFields(place)),
    category: category.value || null,
    text: values.text.trim() + (others.length ? t.partiesInText(others) : '') + termsInText,
    parties: ids,
    violence: !!values.violence,
    ...(values.settled && { terms: values.terms, follow_up_on: values.followUpOn }),
  }
  if (isAtDesk) {
    const { case_id } = await form.post('/disputes', { ...body, occurred_at: form.submittedAt() })
    navigate(`/cases/${case_id}`)
  } else {
    await form.enqueue({
      kind: 'report',
      path: '/disputes',
      title: t.title,
      body,
      times: { occurred_at: Date.now() },
    })
    navigate('/records')
  }
}
</script>

<template>
  <Frame :title="t.record" :back="isAtDesk ? deskPath : '/'">
    <AppForm :form="form" :action="save" :submit-label="t.save">
      <TextField
        v-model="values.text"
        name="text"
        :label="t.matter"
        rows="3"
        v-bind="RecordDisputeLimits.text"
        required
      />
      <CategoryField
        v-if="kinds.length"
        v-model="category"
        name="category"
        :label="t.category"
        :options="kinds"
        required
      />
      <CasePersonField
        v-for="(party, index) in values.parties"
        :key="index"
        v-model="party.entry"
        :label="t.party(index)"
        :error-text="isAtDesk ? undefined : t.householdSuffices"
      />
      <ViolenceField v-model="values.violence" />
      <PlaceField v-if="needsPlace" v-model="values.place" />
      <template v-if="!values.violence">
        <CheckboxField v-model="values.settled" :label="t.settled" />
        <template v-if="values.settled">
          <TextField
            v-model="values.terms"
            name="terms"
            :label="t.terms"
            :hint="shared.parts.mediation.textHint"
            rows="3"
            v-bind="RecordDisputeLimits.terms"
            required
          />
          <TextField v-model="values.followUpOn" name="follow_up_on" type="date" :label="shared.followUpOn" required />
        </template>
        <p class="soft">{{ values.settled ? t.afterSettling : t.afterRecording }}</p>
      </template>
    </AppForm>
  </Frame>
</template>
