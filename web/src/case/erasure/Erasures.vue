<script setup lang="ts">
import { computed, onScopeDispose, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { ProposeErasureLimits } from '../../api/lengths'
import { useQuery, refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import type { ErasureView, EvidenceFile } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { useStepTaken } from '../../steps/taken'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t as caseWords } from '../words'
import FilePreview from './FilePreview.vue'
import { t } from './words'

/** 删除敏感信息: lists a case's erasures. One staff member proposes an erasure and another confirms it. */
const props = defineProps<{ caseId: string; files: EvidenceFile[] }>()

const CAUSES = ['requested', 'third_party', 'mistake'] as const
const POLL_INTERVAL_MS = 1000
const path = url('/cases/{case_id}/erasures', { case_id: props.caseId })
const { data: erasures, refresh } = useQuery(() => path, { canWait: true })
const form = useForm({
  draft: `erasure ${props.caseId}`,
  initial: { passage: '', media: '', cause: 'requested' as (typeof CAUSES)[number] },
})
const { values } = form
const deciding = useAction()
const reportStep = useStepTaken()
const section = ref<HTMLElement>()
const isOpen = ref(false)
void form.loaded.then(() => (isOpen.value ||= !!values.passage))

const findFile = (id?: string | null) => props.files.find(file => file.media_id === id)
const selectedFile = computed(() => findFile(values.media))
const staffName = (id: string) => erasures.value?.staff?.[id] ?? caseWords.left
const describeErasure = (erasure: ErasureView) =>
  [
    erasure.media_id ? t.aFile : t.aPassage,
    t.causes[erasure.cause],
    erasure.proposed_by && t.proposedBy(staffName(erasure.proposed_by)),
    erasure.decided_by && t.decidedBy(staffName(erasure.decided_by)),
    formatDateTime(erasure.at),
  ]
    .filter(Boolean)
    .join(' · ')

// Erasures send no live update, so poll while one is queued.
let timer: ReturnType<typeof setTimeout> | undefined
watch(erasures, (current, previous) => {
  const countDone = (list: typeof current) => list?.items.filter(erasure => erasure.state === 'done').length
  clearTimeout(timer)
  if (current?.items.some(erasure => erasure.state === 'queued')) timer = setTimeout(refresh, POLL_INTERVAL_MS)
  if (previous && countDone(current) !== countDone(previous)) refreshAll()
})
onScopeDispose(() => clearTimeout(timer))

async function propose() {
  const { cause } = values
  const passage = values.passage.trim()
  const isOnPage = passage.length > 1 && section.value?.closest('article')?.textContent?.includes(passage)
  if (!selectedFile.value && !isOnPage) throw new FieldErrors({ passage: t.notOnPage })
  await form.post(path, selectedFile.value ? { cause, media: selectedFile.value.media_id } : { cause, passage })
  isOpen.value = false
  void refresh()
}

const decide = ({ erasure_id }: ErasureView, agreed: boolean) =>
  deciding.run(async () => {
    await api.post(url('/erasures/{erasure_id}/decision', { erasure_id }), { agreed })
    await refresh()
    reportStep()
  })
</script>

<template>
  <section v-if="erasures?.may_propose" ref="section" class="stack">
    <h2 v-if="erasures.items.length">{{ t.title }}</h2>
    <div v-for="erasure in erasures.items" :key="erasure.erasure_id" class="stack">
      <p>
        <strong>{{ t.states[erasure.state] }}</strong>
        {{ ' ' }}
        <span class="soft">{{ describeErasure(erasure) }}</span>
      </p>
      <template v-if="erasure.may_decline">
        <p v-if="erasure.passage">
          <mark>{{ erasure.passage }}</mark>
        </p>
        <FilePreview :file="findFile(erasure.media_id)" />
        <div class="wrap unprinted">
          <button
            v-if="erasure.may_confirm"
            type="button"
            class="button"
            :disabled="deciding.busy"
            @click="decide(erasure, true)"
          >
            {{ t.confirm }}
          </button>
          <button type="button" class="button plain" :disabled="deciding.busy" @click="decide(erasure, false)">
            {{ erasure.may_confirm ? t.decline : t.withdraw }}
          </button>
        </div>
      </template>
    </div>
    <p class="propose-erasure unprinted">
      <button type="button" class="button plain" :aria-expanded="isOpen" @click="isOpen = !isOpen">
        {{ t.propose }}
      </button>
    </p>
    <AppForm v-if="isOpen" class="unprinted" :form="form" :action="propose" :submit-label="t.send" secondary>
      <p class="soft">{{ t.how }}</p>
      <SelectField v-if="files.length" id="erased-what" v-model="values.media" :label="t.what">
        <option value="">{{ t.aPassage }}</option>
        <option v-for="(file, index) in files" :key="file.media_id" :value="file.media_id">
          {{ t.file(index + 1) }} · {{ caseWords.stages[file.stage] }}
        </option>
      </SelectField>
      <FilePreview v-if="selectedFile" :file="selectedFile" />
      <TextField
        v-else
        id="erased-passage"
        v-model="values.passage"
        name="passage"
        :label="t.passage"
        v-bind="ProposeErasureLimits.passage"
      />
      <SelectField id="erased-why" v-model="values.cause" :label="t.why">
        <option v-for="cause in CAUSES" :key="cause" :value="cause">{{ t.causes[cause] }}</option>
      </SelectField>
    </AppForm>
    <ErrorMessage :error="deciding.error" />
  </section>
</template>
