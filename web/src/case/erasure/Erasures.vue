<script setup lang="ts">
import { FieldErrors } from '../../forms/form'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import AppForm from '../../forms/AppForm.vue'
import { computed, onScopeDispose, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { read, refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { ProposeErasureLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { ErasureView, EvidenceFile } from '../../api/types'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t as ofCase } from '../words'
import FileSample from './FileSample.vue'
import { t } from './words'

/** 涂黑: what was erased in a case, and the two steps by which staff erase more. */
const props = defineProps<{ of: string; files: EvidenceFile[] }>()

const CAUSES = ['requested', 'third_party', 'mistake'] as const
const ASK_AGAIN_MS = 1000
const address = url('/cases/{case_id}/erasures', { case_id: props.of })
const { answer, refresh } = read(() => address, { isPrivate: true, canWait: true })
const form = useForm({ draft: `erasure ${props.of}`, initial: { passage: '', media: '', cause: 'requested' as (typeof CAUSES)[number] } })
const { values } = form
const sending = useAction()
const section = ref<HTMLElement>()
const isOpen = ref(false)
void form.loaded.then(() => (isOpen.value ||= !!values.passage))

const fileOf = (id?: string | null) => props.files.find(each => each.media_id === id)
const chosen = computed(() => fileOf(values.media))
const nameOf = (id: string) => answer.value?.staff?.[id] ?? ofCase.left
const factsOf = (each: ErasureView) =>
  [
    each.media_id ? t.aFile : t.aPassage,
    t.causes[each.cause],
    each.proposed_by && t.proposedBy(nameOf(each.proposed_by)),
    each.decided_by && t.decidedBy(nameOf(each.decided_by)),
    formatDateTime(each.at),
  ]
    .filter(Boolean)
    .join(' · ')

// An erasure is no step of the case, so no live notice tells of its end.
let timer: ReturnType<typeof setTimeout> | undefined
watch(answer, (now, before) => {
  const done = (found: typeof now) => found?.items.filter(each => each.state === 'done').length
  clearTimeout(timer)
  if (now?.items.some(each => each.state === 'queued')) timer = setTimeout(refresh, ASK_AGAIN_MS)
  if (before && done(now) !== done(before)) refreshAll()
})
onScopeDispose(() => clearTimeout(timer))

async function propose() {
  const { cause } = values
  const passage = values.passage.trim()
  const isOnPage = passage.length > 1 && section.value?.closest('article')?.textContent?.includes(passage)
  if (!chosen.value && !isOnPage) throw new FieldErrors({ passage: t.notOnPage })
  await form.post(address, chosen.value ? { cause, media: chosen.value.media_id } : { cause, passage })
  isOpen.value = false
  void refresh()
}

const decide = ({ erasure_id }: ErasureView, agreed: boolean) =>
  sending.run(async () => {
    await api.post(url('/erasures/{erasure_id}/decision', { erasure_id }), { agreed })
    await refresh()
  })
</script>

<template>
  <section v-if="answer?.may_propose" ref="section" class="stack">
    <h2 v-if="answer.items.length">{{ t.title }}</h2>
    <div v-for="each in answer.items" :key="each.erasure_id" class="stack">
      <p><strong>{{ t.states[each.state] }}</strong> <span class="soft">{{ factsOf(each) }}</span></p>
      <template v-if="each.may_decline">
        <p v-if="each.passage"><mark>{{ each.passage }}</mark></p>
        <FileSample :file="fileOf(each.media_id)" />
        <div class="wrap unprinted">
          <button v-if="each.may_confirm" type="button" class="button" :disabled="sending.busy" @click="decide(each, true)">{{ t.confirm }}</button>
          <button type="button" class="button plain" :disabled="sending.busy" @click="decide(each, false)">{{ each.may_confirm ? t.decline : t.withdraw }}</button>
        </div>
      </template>
    </div>
    <p class="unprinted"><button type="button" class="button plain" :aria-expanded="isOpen" @click="isOpen = !isOpen">{{ t.propose }}</button></p>
    <AppForm v-if="isOpen" class="unprinted" :form="form" :action="propose" :submit-label="t.send" secondary>
      <p class="soft">{{ t.how }}</p>
      <SelectField v-if="files.length" id="erased-what" v-model="values.media" :label="t.what">
        <option value="">{{ t.aPassage }}</option>
        <option v-for="(each, at) in files" :key="each.media_id" :value="each.media_id">{{ t.file(at + 1) }} · {{ ofCase.stages[each.stage] }}</option>
      </SelectField>
      <FileSample v-if="chosen" :file="chosen" />
      <TextField v-else id="erased-passage" v-model="values.passage" name="passage" :label="t.passage" v-bind="ProposeErasureLimits.passage" />
      <SelectField id="erased-why" v-model="values.cause" :label="t.why">
        <option v-for="each in CAUSES" :key="each" :value="each">{{ t.causes[each] }}</option>
      </SelectField>
    </AppForm>
    <ErrorMessage :error="sending.error" />
  </section>
</template>
