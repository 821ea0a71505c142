<script setup lang="ts">
import { computed, ref } from 'vue'
import { errorMessage } from '../../../api/action'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import { t } from '../../../decisions/assembly/words'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import SelectField from '../../../forms/SelectField.vue'
import TextField from '../../../forms/TextField.vue'
import { account } from '../../../session/session'
import { toLocalMinute, localDay, toTimestamp } from '../../../time/calendar'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { withBackground } from '../start/matter'
import SubjectWarning from '../start/SubjectWarning.vue'
import {
  electorateBody,
  hasTooFewRepresentatives,
  EMPTY_MANUAL_COUNTS,
  useRegisteredCounts,
  type Electorate,
} from './entitled'
import EntitledFields from './EntitledFields.vue'
import { RESIDENTS_NOTICE_DAYS, ruleCode } from './quorum'
import RepresentativeList from './RepresentativeList.vue'

/** Convenes (召集) an assembly and publishes its notice and agenda. */
const props = defineProps<{ matter?: { title: string; text: string; subject: string; topic_id?: string } }>()
const emit = defineEmits<{ done: [id: string] }>()

const form = useForm({
  draft: `assembly ${props.matter?.title ?? ''}`,
  initial: {
    who: 'representatives' as Electorate,
    title: props.matter?.title ?? '',
    heldAt: `${localDay(RESIDENTS_NOTICE_DAYS + 1)}T09:00`,
    venue: '',
    typed: EMPTY_MANUAL_COUNTS,
    agenda: [
      { question: withBackground(props.matter?.title ?? '', props.matter?.text), topic: props.matter?.topic_id ?? '' },
    ],
  },
})
const { values } = form
const topics = useQuery(() => url('/topics', { community: account.value?.community, limit: 100 })).data
const decidableTopics = computed(() => topics.value?.items.filter(each => each.may_be_decided) ?? [])

const { registered: registeredCounts, problem } = useRegisteredCounts(() => values.who)
const canSubmit = computed(
  () =>
    registeredCounts.value !== undefined && !hasTooFewRepresentatives(values.who, values.typed, registeredCounts.value),
)
const isRegisterOpen = ref(false)
/** The subject chosen on the previous screen applies only to the first agenda item. */
const agendaSubject = (index: number): string | null => (index === 0 && props.matter?.subject) || null

async function convene() {
  const { who, typed, title, venue, heldAt } = values
  const agenda = values.agenda.map(({ question, topic }, index) => ({
    question,
    topic_id: topic || null,
    topic_subject: topic ? null : agendaSubject(index),
  }))
  const body = {
    rule: ruleCode(who),
    title,
    venue,
    held_at: toTimestamp(heldAt),
    agenda,
    ...electorateBody(who, typed, registeredCounts.value),
  }
  const receipt = await form.post('/assemblies', body)
  emit('done', receipt.assembly_id)
}
</script>

<template>
  <AppForm class="convene" :form="form" :action="convene" :submit-label="t.giveNotice" :disabled="!canSubmit">
    <h3>{{ t.convene }}</h3>
    <SelectField
      v-model="values.who"
      :label="t.who"
      :options="t.meetings"
      @change="values.typed = { ...EMPTY_MANUAL_COUNTS }"
    />
    <TextField v-model="values.title" name="title" :label="t.title" required />
    <TextField
      v-model="values.heldAt"
      name="held_at"
      :label="t.heldAt"
      type="datetime-local"
      :min="toLocalMinute()"
      required
    />
    <TextField v-model="values.venue" name="venue" :label="t.venue" required />
    <EntitledFields
      v-if="registeredCounts !== undefined"
      v-model="values.typed"
      :electorate="values.who"
      :registered="registeredCounts"
    />
    <ErrorMessage v-else-if="problem" :error="errorMessage(problem)" />
    <details v-if="values.who === 'representatives'" @toggle="isRegisterOpen = true">
      <summary>{{ t.keepRegister }}</summary>
      <RepresentativeList v-if="isRegisterOpen" />
    </details>
    <div v-for="(point, index) in values.agenda" :key="index" class="field">
      <TextField v-model="point.question" :label="t.point(index + 1)" rows="2" required />
      <SelectField v-model="point.topic" :label="t.topic(index + 1)">
        <option value="">{{ t.noTopic }}</option>
        <option v-for="topic in decidableTopics" :key="topic.topic_id" :value="topic.topic_id">
          {{ topic.title }}
        </option>
      </SelectField>
      <SubjectWarning v-if="!point.topic" :text="point.question" :subject="agendaSubject(index)" />
      <button v-if="index" type="button" class="button plain" @click="values.agenda.splice(index, 1)">
        {{ t.removePoint }}
      </button>
    </div>
    <button type="button" class="button" @click="values.agenda.push({ question: '', topic: '' })">
      {{ t.addPoint }}
    </button>
  </AppForm>
</template>

<style scoped>
h3 {
  margin: 0;
  font-size: var(--size-l);
}
.button {
  justify-self: start;
}
</style>
