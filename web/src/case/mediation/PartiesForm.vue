<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { ProceedingView } from '../../api/types'
import { emptyPerson, resolvePerson } from '../../care/casePerson'
import CasePersonField from '../../care/CasePersonField.vue'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import { account } from '../../session/session'
import AbsenceMark from '../absence/AbsenceMark.vue'
import type { CasePersons } from '../proceedings/persons'
import ViolenceField from '../proceedings/ViolenceField.vue'
import { t, yesOrNo } from './words'

/** Records or corrects the parties, their consent and the mediator. `persons` must be loaded. */
const props = defineProps<{ view: ProceedingView; persons: CasePersons; hasRegister: boolean }>()
const emit = defineEmits<{ done: []; cancel: [] }>()

const FEWEST_PARTIES = 2
const MOST_PARTIES = 10
/** The choice of a resident who is not on record as the mediator yet. */
const NEW_LAY_MEDIATOR = 'lay'

const { case_id, proceeding } = props.view
const { mediation } = proceeding
const layMediatorId = proceeding.persons?.find(({ part }) => part === 'mediator')?.person_id
const ownId = account.value!.account_id
/** `knownId` is somebody who is on the case already: a party, or else its reporter. */
const partyRow = (knownId: string | null = null) => ({
  knownId,
  entry: emptyPerson(),
  agrees: mediation?.consents?.find(({ person_id }) => person_id === knownId)?.agrees ?? null,
})
const known = (props.persons.items ?? []).filter(({ person_id }) => person_id !== layMediatorId)
const form = useForm({
  draft: `mediation ${case_id}`,
  tabOnly: true,
  initial: {
    parties: Array.from({ length: Math.max(known.length, FEWEST_PARTIES) }, (_, index) =>
      partyRow(known[index]?.person_id),
    ),
    mediator: props.hasRegister ? (layMediatorId ?? mediation?.mediator_id ?? ownId) : ownId,
    lay: emptyPerson(),
    violence: mediation?.violence ?? null,
  },
})
const { values } = form
const colleagues = props.hasRegister ? useQuery(() => url('/cases/{case_id}/colleagues', { case_id })).data : null
const mediators = computed(() => [
  { value: ownId, label: t.myself },
  ...(colleagues?.value?.items ?? [])
    .filter(
      ({ account_id, roles }) =>
        account_id !== ownId && roles.some(role => ['clerk', 'committee', 'grid_worker'].includes(role)),
    )
    .map(({ account_id, name }) => ({ value: account_id, label: name })),
  ...(layMediatorId ? [{ value: layMediatorId, label: props.persons.nameOf(layMediatorId) }] : []),
  { value: NEW_LAY_MEDIATOR, label: t.layMediator },
])

function removeParty(index: number) {
  values.parties.splice(index, 1, ...(values.parties.length > FEWEST_PARTIES ? [] : [partyRow()]))
}

async function mediatorField() {
  if (values.mediator === NEW_LAY_MEDIATOR) return { lay_mediator_id: await resolvePerson(values.lay, form.post) }
  return values.mediator === layMediatorId ? { lay_mediator_id: values.mediator } : { mediator_id: values.mediator }
}

async function save() {
  const parties = []
  for (const { knownId, entry, agrees } of values.parties)
    parties.push({ person_id: knownId ?? (await resolvePerson(entry, form.post)), agrees: !!agrees })
  await form.post(url('/cases/{case_id}/mediation', { case_id }), {
    parties,
    violence: !!values.violence,
    ...(await mediatorField()),
  })
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.save" @cancel="emit('cancel')">
    <div v-for="(party, index) in values.parties" :key="`${index} of ${values.parties.length}`" class="party stack">
      <p v-if="party.knownId">
        <strong>{{ t.party(index) }}</strong>
        {{ persons.nameOf(party.knownId) }}
        <AbsenceMark :person-id="party.knownId" />
        <span class="soft">{{ known.find(each => each.person_id === party.knownId)?.address }}</span>
      </p>
      <CasePersonField v-else v-model="party.entry" :label="t.party(index)" />
      <ChoiceField
        v-model="party.agrees"
        :label="t.consent(t.party(index))"
        :options="yesOrNo(t.consentOptions).reverse()"
        required
      />
      <div v-if="hasRegister && (party.knownId || values.parties.length > FEWEST_PARTIES)">
        <button type="button" class="button plain" @click="removeParty(index)">
          {{ t.removeParty(t.party(index)) }}
        </button>
      </div>
    </div>
    <template v-if="hasRegister">
      <div v-if="values.parties.length < MOST_PARTIES">
        <button type="button" class="button plain" @click="values.parties.push(partyRow())">{{ t.addParty }}</button>
      </div>
      <SelectField
        v-model="values.mediator"
        name="mediator_id"
        :label="t.mediator"
        :hint="t.mediatorHow"
        :options="mediators"
        required
      />
      <CasePersonField v-if="values.mediator === NEW_LAY_MEDIATOR" v-model="values.lay" :label="t.mediator" />
    </template>
    <ViolenceField v-if="!mediation?.violence" v-model="values.violence" />
  </AppForm>
</template>

<style scoped>
.party {
  padding-bottom: var(--gap-3);
  border-bottom: 1px solid var(--line);
}
</style>
