<script setup lang="ts">
import { computed, onUnmounted, ref, shallowRef } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { pollJob } from '../../../api/poll'
import { url } from '../../../api/routes'
import type { RecentImport, RecentImports, UndoView } from '../../../api/types'
import { reloadReferenceData } from '../../../session/session'
import { formatDate, formatDateTime } from '../../../time/format'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import PageSection from '../../../ui/layout/PageSection.vue'
import Sheet from '../../../ui/Sheet.vue'
import { words } from '../../../words/words'
import UndoPreview from './UndoPreview.vue'
import { describeTotals, t } from './words'

// Lists the imports that changed the register, and undoes one after showing what that would do.

const PREVIEW_TIMEOUT_S = 60
const POLL_MS = 1000

type Chosen = Pick<RecentImport, 'import_id' | 'imported_at' | 'kind'>

const emit = defineEmits<{ undoing: []; undone: [] }>()
const list = shallowRef<RecentImports>()
const chosen = shallowRef<Chosen>()
const preview = shallowRef<RecentImports['preview']>()
const isOpen = ref(false)
const loading = useAction({ concurrent: true })
const undoing = useAction({ concurrent: true })
const polling = new AbortController()
onUnmounted(() => polling.abort())

const isQueued = (item: RecentImport) => item.undos.some(each => each.state === 'queued')
const isUndone = (item: RecentImport) => item.undos.some(each => each.state === 'done')
const hasLaterImports = computed(() => {
  const items = list.value?.items ?? []
  const position = items.findIndex(each => each.import_id === chosen.value?.import_id)
  return items.slice(0, Math.max(position, 0)).some(each => !isUndone(each))
})

/** Load as many imports as are shown, and at least `count`. */
async function load(count = list.value?.items.length ?? 0): Promise<RecentImports> {
  let found = await api.get('/people/import-jobs')
  while (found.more && found.items.length < count) {
    const next = await api.get(url('/people/import-jobs', { before: found.items[found.items.length - 1]!.import_id }))
    found = { ...next, items: [...found.items, ...next.items] }
  }
  return (list.value = found)
}

function reload(): Promise<void> {
  return loading.run(async () => {
    const isRunning = (found: RecentImports) => found.items.some(isQueued)
    await pollJob(await load(), () => load(), { isRunning, signal: polling.signal, everyMs: POLL_MS })
  })
}

function showPreview(item: Chosen): Promise<void> {
  chosen.value = item
  preview.value = undefined
  isOpen.value = true
  return undoing.run(async () => {
    const target = url('/people/import-jobs', { import_id: item.import_id })
    const found = await api.get(target, { timeoutS: PREVIEW_TIMEOUT_S })
    if (chosen.value === item) preview.value = found.preview ?? { counts: {}, kept: [] }
  })
}

async function undo() {
  const body = new FormData()
  body.append('kind', chosen.value!.kind)
  body.append('undoes', chosen.value!.import_id)
  await api.post('/people/import-jobs', body)
  isOpen.value = false
  emit('undoing')
  void reload().then(() => {
    emit('undone')
    // The place picker no longer offers the buildings that were removed.
    return reloadReferenceData()
  })
}

function describeUndo({ state, requested_by, requested_at }: UndoView): string {
  return t.states[state](requested_by ?? t.unknown, formatDateTime(requested_at))
}

void reload()
defineExpose({ reload, showPreview })
</script>

<template>
  <PageSection :heading="t.title" :note="t.how">
    <ErrorMessage :error="loading.error" />
    <p v-if="list && !list.items.length" class="soft">{{ t.none }}</p>
    <table v-else-if="list" class="table">
      <thead>
        <tr>
          <th scope="col">{{ t.when }}</th>
          <th scope="col">{{ t.who }}</th>
          <th scope="col">{{ t.what }}</th>
          <th scope="col">{{ t.undoing }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="item in list.items" :key="item.import_id">
          <td>{{ formatDateTime(item.imported_at) }}</td>
          <td>{{ item.imported_by ?? t.unknown }}</td>
          <td>{{ item.kind === 'units' ? t.units(item.added) : t.persons(item.added, item.changed) }}</td>
          <td aria-live="polite">
            <p v-for="(each, index) in item.undos" :key="index" :class="{ fault: each.state === 'failed' }">
              {{ describeUndo(each) }}
              <span v-if="each.counts" class="soft">
                {{
                  [...describeTotals(each.counts), ...(each.counts.kept ? [t.kept(each.counts.kept)] : [])].join(
                    t.separator,
                  )
                }}
              </span>
            </p>
            <p v-if="item.may_undo && !isQueued(item)">
              <button type="button" class="button" @click="showPreview(item)">
                {{ isUndone(item) ? t.undoRest : t.undo }}
              </button>
              <span class="soft until">{{ t.until(formatDate(item.undo_until)) }}</span>
            </p>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="list?.more">
      <button type="button" class="button" @click="loading.run(() => load(list!.items.length + 1))">
        {{ t.earlier }}
      </button>
    </p>
    <Sheet v-if="chosen" v-model="isOpen" :title="t.preview(formatDateTime(chosen.imported_at))">
      <UndoPreview
        v-if="preview"
        :preview="preview"
        :has-later-imports="hasLaterImports"
        :busy="undoing.busy"
        @confirm="undoing.run(undo)"
      />
      <p v-else-if="undoing.busy" role="status">{{ words.loading }}</p>
      <ErrorMessage :error="undoing.error" />
    </Sheet>
  </PageSection>
</template>

<style scoped>
.until {
  margin-left: var(--gap-2);
}
</style>
