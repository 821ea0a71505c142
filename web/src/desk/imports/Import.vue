<script setup lang="ts">
import { computed, defineAsyncComponent, onUnmounted, reactive, ref, shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { href, url } from '../../api/routes'
import type { ClashingImport } from '../../api/types'
import CheckboxField from '../../forms/CheckboxField.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import SelectField from '../../forms/SelectField.vue'
import { canDownload } from '../../lib/capabilities'
import { findPlace } from '../../place/place'
import { account, hasRole, isOffered, places, reloadReferenceData } from '../../session/session'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { nameOf, words } from '../../words/words'
import ImportFlow from './flow/ImportFlow.vue'
import type { ImportSource } from './flow/source'
import ImportResult from './ImportResult.vue'
import {
  startImport,
  checkedFile,
  runningState,
  pollImport,
  isPollingFailing,
  isUnanswered,
  job,
  clearImport,
  restoreImport,
  type ImportFile,
} from './job'
import { gridWithCommunity } from './preview'
import { t } from './words'

// Imports a spreadsheet of people or flats: a dry run first, then a background job.

// With `skip_faulty`, the valid rows are counted even if others have errors.
const CHECK = { dry_run: true, skip_faulty: true }
const UndoFirst = defineAsyncComponent(() => import('./undo/UndoFirst.vue'))
const emit = defineEmits<{ saved: []; undo: [clash: ClashingImport] }>()
const source = shallowRef<ImportSource>()
const options = reactive({ kind: 'persons', correct: false, grid: '' })
const grids = computed(() =>
  places.value
    .filter(
      each =>
        each.tier === 'grid' && isOffered(each) && (hasRole('operator') || each.parent === account.value?.community),
    )
    .map(each => ({
      value: each.code,
      label: hasRole('operator')
        ? gridWithCommunity({ community: nameOf(findPlace(each.parent)), grid: nameOf(each) })
        : nameOf(each),
    })),
)
const isRestored = ref(false)
const importing = useAction()
const isBusy = computed(() => importing.busy || !!runningState.value)
const polling = new AbortController()
onUnmounted(() => polling.abort())
void restoreImport().then(() => {
  if (checkedFile.value) {
    const { kind, correct, grid } = checkedFile.value
    Object.assign(options, { kind, correct, grid })
    source.value = checkedFile.value.source
  }
  isRestored.value = true
  void pollImport(polling.signal)
})

watch(runningState, (state, previousState) => {
  const hasJustEnded = isRestored.value && !!previousState && !state
  if (!hasJustEnded) return
  if (job.value?.state !== 'done' || job.value.dry_run) return
  // The place picker offers the new buildings at once.
  if (job.value.new_places) void reloadReferenceData()
  emit('saved')
})

async function start(file: ImportFile, mode = CHECK) {
  await startImport(file, mode)
  void pollImport(polling.signal)
}

async function check(next: ImportSource) {
  source.value = next
  await clearImport()
  await start({ source: next, ...options })
}

/** Check the file again after the options or the register have changed, unless it has already been imported. */
function refreshPreview() {
  if (source.value && job.value?.dry_run !== false) void importing.run(() => check(source.value!))
}

/** Assign columns to other fields. A column has only one field, so its earlier assignment is removed. */
function remap(columns: Record<string, string>) {
  const headings = Object.values(columns)
  const kept = Object.entries(source.value!.columns).filter(([, heading]) => !headings.includes(heading))
  return check({ ...source.value!, columns: { ...Object.fromEntries(kept), ...columns } })
}

const importCheckedFile = () => start(checkedFile.value!, { dry_run: false, skip_faulty: !!job.value!.faulty })

defineExpose({ refreshPreview })
</script>

<template>
  <PageLayout :heading="t.title">
    <template #meta>
      {{ t.start }}
      <a v-if="canDownload" :href="href(url('/people/import-samples/{kind}', { kind: options.kind }))" download>
        {{ t.sample }}
      </a>
    </template>
    <p v-if="!isRestored">{{ words.loading }}</p>
    <template v-else>
      <fieldset class="options" :disabled="isBusy" @change="refreshPreview">
        <ChoiceField v-model="options.kind" :label="t.kind" :options="t.kinds" />
        <SelectField v-model="options.grid" :label="t.grid" :options="grids">
          <option value="">{{ t.anyGrid }}</option>
        </SelectField>
        <CheckboxField
          v-if="options.kind === 'persons' && (hasRole('clerk') || hasRole('committee'))"
          v-model="options.correct"
          :label="t.correct"
          :hint="t.correctHow"
        />
      </fieldset>
      <ImportFlow
        :label="t.file"
        :hint="`${t.fileHow} ${t.needed[options.kind]}`"
        :field-names="t.fields"
        :source="source"
        :match="job?.match"
        :job="job"
        :busy="isBusy"
        :error="importing.error"
        @check="next => importing.run(() => check(next))"
      >
        <template #urgent>
          <UndoFirst v-if="job?.clash && checkedFile" :clash="job.clash" @undo="emit('undo', job.clash)" />
        </template>
        <p v-if="runningState && isPollingFailing" class="fault">{{ t.lost }}</p>
        <ImportResult
          v-if="job && !runningState"
          :job="job"
          :has-file="!!checkedFile"
          :present-rows="checkedFile?.presentRows ?? []"
          :estates="checkedFile?.estates"
          :answers="checkedFile?.answers"
          :busy="importing.busy"
          :is-unanswered="isUnanswered"
          @confirm="importing.run(importCheckedFile)"
          @remap="columns => importing.run(() => remap(columns))"
          @answer="answers => importing.run(() => start({ ...checkedFile!, ...answers }))"
        />
      </ImportFlow>
    </template>
    <slot />
  </PageLayout>
</template>

<style scoped>
.options {
  display: grid;
  align-items: start;
  gap: var(--gap-4);
  max-width: 60rem;
  grid-template-columns: repeat(auto-fit, minmax(15rem, 1fr));
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
.options > :nth-child(3) {
  grid-column: 1 / -1;
}
</style>
