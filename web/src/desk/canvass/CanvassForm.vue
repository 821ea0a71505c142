<script setup lang="ts">
import { computed } from 'vue'
import { StartCanvassLimits as limits } from '../../api/lengths'
import type { BuildingPremises, CanvassSummary } from '../../api/types'
import { t as facts } from '../../care/facts/words'
import CategoryField from '../../pickers/CategoryField.vue'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { account, isOffered, places } from '../../session/session'
import { localDay } from '../../time/calendar'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { nameOf } from '../../words/words'
import { emptyFilter, toPeopleFilter } from '../lists/filter'
import PeopleFilterFields from '../lists/PeopleFilterFields.vue'
import { t } from './words'

/** Starts a canvass, optionally with the title and questions of an earlier one. */
const props = defineProps<{ like: CanvassSummary | null }>()
const emit = defineEmits<{ started: [canvassId: string] }>()

const DEFAULT_DAYS = 7

const form = useForm({
  draft: 'new-canvass',
  initial: () => ({
    title: props.like?.title ?? '',
    office: props.like?.office ?? '',
    subject: props.like?.subject ?? 'premises',
    questions: props.like?.questions.join('\n') ?? '',
    place: '',
    people: emptyFilter(),
    uses: [] as BuildingPremises['use'][],
    due_on: localDay(DEFAULT_DAYS),
    category: '',
  }),
})
const { values } = form
const placesIn = (code: string) => places.value.filter(each => each.parent === code && isOffered(each))
const grids = computed(() => placesIn(account.value?.community ?? ''))

async function start() {
  const { questions, place, people, category, ...terms } = values
  const receipt = await form.post('/canvasses', {
    ...terms,
    questions: questions.split('\n').filter(line => line.trim()),
    places: place ? [place] : [],
    category: category || null,
    ...(terms.subject === 'people' && { people: toPeopleFilter(people) }),
  })
  emit('started', receipt.canvass_id)
}
</script>

<template>
  <PageLayout :heading="t.start" narrow>
    <AppForm :form="form" :action="start" :submit-label="t.send">
      <TextField v-model="values.title" name="title" :label="t.name" v-bind="limits.title" required />
      <TextField v-model="values.office" name="office" :label="t.office" v-bind="limits.office" />
      <SelectField v-model="values.place" name="places" :label="t.place">
        <option value="">{{ t.wholeCommunity }}</option>
        <optgroup v-for="grid in grids" :key="grid.code" :label="nameOf(grid)">
          <option v-for="each in [grid, ...placesIn(grid.code)]" :key="each.code" :value="each.code">
            {{ nameOf(each) }}
          </option>
        </optgroup>
      </SelectField>
      <ChoiceField v-model="values.subject" name="subject" :label="t.subject" :options="t.subjects" />
      <PeopleFilterFields v-if="values.subject === 'people'" v-model="values.people" :within="[]" />
      <ChoiceField
        v-if="values.subject === 'premises'"
        v-model="values.uses"
        name="uses"
        :label="t.uses"
        :options="facts.premisesUses"
      />
      <TextField
        v-model="values.questions"
        name="questions"
        :label="t.questions"
        :hint="t.questionsHow"
        rows="5"
        required
      />
      <TextField v-model="values.due_on" name="due_on" :label="t.dueOn" type="date" :min="localDay()" required />
      <CategoryField v-model="values.category" name="category" :label="t.category" :none="t.noCategory" />
    </AppForm>
  </PageLayout>
</template>
