<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../../../api/client'
import { DraftVoteLimits } from '../../../api/lengths'
import { useCustomQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import type { TermView } from '../../../api/types'
import { t as office } from '../../../elections/office/words'
import AppForm from '../../../forms/AppForm.vue'
import CheckboxField from '../../../forms/CheckboxField.vue'
import ChoiceField from '../../../forms/ChoiceField.vue'
import { useForm } from '../../../forms/form'
import SelectField from '../../../forms/SelectField.vue'
import TextField from '../../../forms/TextField.vue'
import { account } from '../../../session/session'
import { localDay } from '../../../time/calendar'
import Listing from '../../../ui/Listing.vue'
import { startElection } from '../election/commands'
import type { Matter } from '../start/matter'
import { NOT_SENT } from '../vote/announcing'
import { t } from './words'

/** 罢免: starts the recall of a member, which is put to those who elected them. */
const props = defineProps<{ matter: Pick<Matter, 'title' | 'text'>; community?: string }>()
const emit = defineEmits<{ done: [id: string] }>()

type Form = keyof typeof t.forms
/** The value of `member` for somebody who was elected outside this system. */
const OTHER = 'other'
const DEFAULT_DAYS_AHEAD = 10
/** Voting has to end within 60 days. */
const MAX_DAYS_AHEAD = 59
const community = props.community ?? account.value!.community!

async function loadMembers({ election_id, posts }: TermView) {
  const { rounds } = await api.get(url('/elections/{election_id}', { election_id }))
  const { vote_id } = rounds.find(({ state }) => state === 'certified')!
  const { roll_kind } = await api.get(url('/votes/{vote_id}', { vote_id }))
  return posts.filter(each => each.is_serving).map(each => ({ ...each, form: roll_kind as Form }))
}

const committeeQuery = useCustomQuery(() => `recall ${community}`, {
  async ask() {
    const terms = (await api.get('/committee-terms')).items.filter(
      each => each.community === community && !each.is_coming,
    )
    const members = (await Promise.all(terms.map(loadMembers))).flat()
    return { members, hasOthers: terms.every(each => each.is_by_election) }
  },
})
const committee = committeeQuery.data

const form = useForm({
  draft: `new-recall ${props.matter.title}`,
  initial: {
    ...NOT_SENT,
    member: '',
    name: '',
    form: 'adults' as Form,
    text: props.matter.text,
    isDemanded: false,
    day: localDay(DEFAULT_DAYS_AHEAD),
  },
})
const { values } = form
const member = computed(() => committee.value?.members.find(each => each.person_id === values.member))

async function submit() {
  const roll_kind = member.value?.form ?? values.form
  const draft = {
    subject: 'recall' as const,
    place: community,
    roll_kind,
    title: t.titleFor(member.value?.name ?? values.name.trim()),
    text: values.text.trim(),
    ...(member.value && { recalls: member.value.person_id }),
  }
  const rule = roll_kind === 'representatives' ? 'CN-2026.recall.representatives' : 'CN-2026.recall'
  emit('done', await startElection(form, draft, rule, values.day))
}
</script>

<template>
  <Listing v-if="!committee" :query="committeeQuery" :empty="false" empty-text="" />
  <AppForm v-else :form="form" :action="submit" :submit-label="t.begin" :disabled="!values.isDemanded">
    <SelectField v-model="values.member" name="recalls" :label="t.member" required>
      <option value="" disabled>{{ t.choose }}</option>
      <option v-for="{ person_id, name, post } in committee.members" :key="person_id" :value="person_id">
        {{ name }} · {{ office.posts[post] }}
      </option>
      <option v-if="committee.hasOthers" :value="OTHER">{{ t.other }}</option>
    </SelectField>
    <p v-if="member">{{ t.asElected(t.forms[member.form]) }}</p>
    <template v-else-if="values.member === OTHER">
      <TextField v-model="values.name" name="title" :label="t.name" :hint="t.otherHow" required />
      <ChoiceField v-model="values.form" :label="t.electedBy" :options="t.forms" list />
    </template>
    <TextField
      v-model="values.text"
      name="text"
      :label="t.text"
      :hint="t.textHow"
      v-bind="DraftVoteLimits.text"
      required
      rows="4"
    />
    <TextField
      v-model="values.day"
      :label="t.day"
      type="date"
      :min="localDay()"
      :max="localDay(MAX_DAYS_AHEAD)"
      required
    />
    <CheckboxField v-model="values.isDemanded" name="demand" :label="t.isDemanded" />
    <p class="soft">{{ t.standAside }}</p>
  </AppForm>
</template>
