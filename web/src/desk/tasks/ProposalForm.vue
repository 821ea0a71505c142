<script setup lang="ts">
import { computed } from 'vue'
import { ProposeTaskLimits } from '../../api/lengths'
import type { EntryView } from '../../api/types'
import { communities } from '../../district/names'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { isOffered } from '../../session/session'
import { localDay } from '../../time/calendar'
import { nameOf } from '../../words/words'
import { t as canvass } from '../canvass/words'
import ApprovalFields from '../lists/ApprovalFields.vue'
import { emptyFilter, toPeopleFilter } from '../lists/filter'
import PeopleFilterFields from '../lists/PeopleFilterFields.vue'
import { t } from './words'

/** A department gives a task under one of its items on the entry list. */
const props = defineProps<{ items: EntryView[] }>()
const emit = defineEmits<{ done: [] }>()

const MONEY_WITHIN_DAYS = 30
const form = useForm({
  draft: `/tasks ${t.propose}`,
  initial: {
    community: '',
    item: props.items.length === 1 ? props.items[0]!.code : '',
    text: '',
    due_on: '',
    // The field holds yuan.
    funding_fen: '' as number | '',
    funding_on: localDay(MONEY_WITHIN_DAYS),
    kind: 'other' as keyof typeof t.kinds,
    subject: 'premises' as keyof typeof canvass.subjects,
    questions: '',
    people: emptyFilter(),
    wants_names: false,
  },
})
const { values } = form
const toOption = (each: { code: string; name_zh: string; name_en: string }) => ({
  value: each.code,
  label: nameOf(each),
})
const offered = computed(() => communities.value.filter(isOffered))
const isAboutPeople = computed(() => values.kind === 'list' || (values.kind === 'check' && values.subject === 'people'))

async function send() {
  const { kind, subject, questions, people, wants_names, ...terms } = values
  const details =
    kind === 'check' ? { subject, questions: questions.split('\n').filter(line => line.trim()) } : { wants_names }
  await form.post('/tasks', {
    ...terms,
    funding_fen: Math.round(100 * Number(terms.funding_fen)),
    ...(kind !== 'other' && {
      request: {
        kind,
        ...details,
        ...(isAboutPeople.value && { people: toPeopleFilter(kind === 'list' ? people : { ...people, service: '' }) }),
      },
    }),
  })
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="send" :submit-label="t.save">
    <SelectField v-model="values.community" name="community" :label="t.community" required>
      <option value="" disabled>{{ t.choose }}</option>
      <PlaceOptions :places="offered" />
    </SelectField>
    <SelectField v-model="values.item" name="item" :label="t.item" :options="items.map(toOption)" required>
      <option value="" disabled>{{ t.choose }}</option>
    </SelectField>
    <TextField
      v-model="values.text"
      name="text"
      :label="t.text"
      :hint="t.isPublic"
      rows="2"
      v-bind="ProposeTaskLimits.text"
      required
    />
    <ChoiceField v-model="values.kind" name="request" :label="t.kind" :options="t.kinds" />
    <ChoiceField
      v-if="values.kind === 'check'"
      v-model="values.subject"
      name="subject"
      :label="canvass.subject"
      :options="canvass.subjects"
    />
    <PeopleFilterFields v-if="isAboutPeople" v-model="values.people" :within="[]" />
    <ApprovalFields v-if="values.kind === 'list'" v-model="values.people" />
    <TextField
      v-if="values.kind === 'check'"
      v-model="values.questions"
      name="questions"
      :label="canvass.questions"
      :hint="canvass.questionsHow"
      rows="4"
      required
    />
    <CheckboxField
      v-if="values.kind === 'list'"
      v-model="values.wants_names"
      name="wants_names"
      :label="t.wantsNames"
    />
    <TextField v-model="values.due_on" name="due_on" :label="t.dueOn" type="date" :min="localDay()" required />
    <TextField
      v-model="values.funding_fen"
      name="funding_fen"
      :label="t.amount"
      type="number"
      min="0"
      step="0.01"
      required
    />
    <TextField v-model="values.funding_on" name="funding_on" :label="t.fundingOn" type="date" required />
  </AppForm>
</template>
