<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { PreviewPage, PreviewRow } from '../../../api/types'
import ChoiceField from '../../../forms/ChoiceField.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { t as importWords } from '../words'
import { t } from './words'

/** The rows of a file as they were understood, page by page. `first` is the first page of all rows. */
const props = defineProps<{ importId: string; first: PreviewPage; isRoster: boolean; isDryRun: boolean }>()

const LISTS = ['all', 'changed', 'faulty', 'warned'] as const
type List = (typeof LISTS)[number]
const PAGE_ROWS = 50
const CODED = ['relation', 'sex', 'hukou', 'tenure']

const shown = shallowRef({ list: 'all' as List, offset: 0, page: props.first })
const loading = useAction()
const total = computed(() => shown.value.page.totals[shown.value.list] ?? 0)
const lists = computed(() =>
  LISTS.filter(list => props.first.totals[list]).map(list => ({
    value: list,
    label: t.listed(list === 'all' && !props.isDryRun ? t.noted : t.lists[list]!, props.first.totals[list]!),
  })),
)
const columns = computed(() =>
  props.isRoster
    ? ['name', 'home', 'relation', 'birthday', 'phone']
    : ['home', 'area_m2', 'owner_name', 'owner_organisation'],
)

function show(list: List, offset: number) {
  void loading.run(async () => {
    const job = await api.get(
      url('/people/import-jobs/{import_id}', { import_id: props.importId }, { rows: list, offset }),
    )
    if (job.preview) shown.value = { list, offset, page: job.preview }
  })
}

const nameOf = (field: string): string => importWords.fields[field] ?? field

function format(field: string, value: string | null | undefined): string {
  if (!value) return ''
  return CODED.includes(field) || ['true', 'false'].includes(value) ? (t.values[value] ?? value) : value
}

/** Care needs come first; a need that somebody does not have is not worth a line. */
function listDetails({ values }: PreviewRow): string[] {
  const rest = Object.entries(values).filter(([field, value]) => !columns.value.includes(field) && value !== 'false')
  return [
    ...rest.filter(([, value]) => value === 'true').map(([field]) => nameOf(field)),
    ...rest
      .filter(([, value]) => value !== 'true')
      .map(([field, value]) => t.pair(nameOf(field), format(field, value))),
  ]
}
</script>

<template>
  <section class="preview">
    <ChoiceField
      :model-value="shown.list"
      :label="t.title"
      :hint="t.masked"
      :options="lists"
      @update:model-value="show($event, 0)"
    />
    <ErrorMessage :error="loading.error" />
    <div :key="`${shown.list} ${shown.offset}`" class="scroll" role="region" tabindex="0" :aria-label="t.title">
      <table class="table">
        <thead>
          <tr>
            <th scope="col">{{ t.row }}</th>
            <th v-for="field in columns" :key="field" scope="col">{{ nameOf(field) }}</th>
            <th v-if="isRoster" scope="col">{{ t.details }}</th>
            <th scope="col">{{ t.outcome }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="each in shown.page.items" :key="each.row">
            <td class="short">{{ each.row }}</td>
            <td v-for="field in columns" :key="field" :class="field === 'home' ? 'long' : 'short'">
              {{ format(field, each.values[field]) }}
            </td>
            <td v-if="isRoster" class="long">
              <p v-for="detail in listDetails(each)" :key="detail">{{ detail }}</p>
            </td>
            <td class="long">
              <p v-if="isDryRun || each.outcome === 'faulty'" :class="{ fault: each.outcome === 'faulty' }">
                {{ t.outcomes[each.outcome] }}
              </p>
              <p v-for="{ field, before, after } in each.changes" :key="field">
                <strong>
                  {{ t.pair(nameOf(field), t.change(format(field, before), format(field, after))) }}
                </strong>
              </p>
              <p v-for="note in each.notes" :key="note.column + note.code" class="soft">
                {{ t.quoted(note.text ?? '', each.quotes?.[note.column] ?? '') }}
              </p>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <div v-if="total > PAGE_ROWS" class="wrap">
      <button
        type="button"
        class="button"
        :disabled="loading.busy || !shown.offset"
        @click="show(shown.list, shown.offset - PAGE_ROWS)"
      >
        {{ t.previous }}
      </button>
      <button
        type="button"
        class="button"
        :disabled="loading.busy || shown.offset + PAGE_ROWS >= total"
        @click="show(shown.list, shown.offset + PAGE_ROWS)"
      >
        {{ t.next }}
      </button>
      <p role="status">{{ t.range(shown.offset + 1, shown.offset + shown.page.items.length, total) }}</p>
    </div>
  </section>
</template>

<style scoped>
.preview {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: minmax(0, 1fr);
}
.scroll {
  max-height: 32rem;
  overflow: auto;
}
.short,
th {
  white-space: nowrap;
}
.long {
  min-width: 7rem;
}
td:last-child {
  min-width: 16rem;
}
</style>
