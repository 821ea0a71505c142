import { computed, ref, shallowRef, watch } from 'vue'
import { api } from '../../api/client'
import { useSearch } from '../../api/search'
import type { ResidentListing, ResidentNumbers } from '../../api/types'
import { useForm } from '../../forms/form'
import { defaultColumns, requiredColumns, toTable } from './columns'
import { exportTable } from '../workbook'
import { emptyFilter, toPeopleFilter } from './filter'
import { t } from './words'

const DEBOUNCE_MS = 150
const LIST_TIMEOUT_S = 40
/** For this long, an export takes the list that is shown. */
const FRESH_MS = 60_000
const MAX_AGE = 150
const EVERYBODY = JSON.stringify(toPeopleFilter(emptyFilter()))

const isAge = (age: number | '') => age === '' || (Number.isInteger(age) && age >= 0 && age <= MAX_AGE)

/** The state of a list of residents. Counts follow the filter; names come on request, and are never stored. */
export function useResidentList() {
  const form = useForm({
    draft: 'resident-list',
    tabOnly: true,
    keepValues: true,
    unsaved: ['purpose'],
    initial: { filter: emptyFilter(), columns: defaultColumns(), purpose: '' as keyof typeof t.purposes | '' },
  })
  const { values } = form
  const filterKey = computed(() => JSON.stringify(toPeopleFilter(values.filter)))
  const isFiltered = computed(() => filterKey.value !== EVERYBODY)
  const totals = shallowRef<ResidentNumbers>()
  const notice = ref('')

  const requestCounts = (key: string) => api.post('/residents/counts', { filter: JSON.parse(key) })
  async function count(key: string) {
    if (![values.filter.min_age, values.filter.max_age].every(isAge)) throw new Error(t.badAge)
    const found = await requestCounts(key)
    totals.value = key === EVERYBODY ? found.total : (totals.value ?? (await requestCounts(EVERYBODY)).total)
    return found
  }
  const counts = useSearch(() => filterKey.value, count, DEBOUNCE_MS)

  const requestKey = computed(() => filterKey.value + values.purpose)
  const loaded = shallowRef<{ key: string; listing: ResidentListing }>()
  let freshUntil = 0
  /** The loaded list, as long as its log entry covers the filter, the purpose and the columns. */
  const listing = computed(() => {
    if (loaded.value?.key !== requestKey.value) return undefined
    const found = loaded.value.listing
    return requiredColumns(values.columns).every(each => found.columns.includes(each)) ? found : undefined
  })
  watch(requestKey, () => (notice.value = ''))

  async function load(): Promise<ResidentListing> {
    const columns = requiredColumns(values.columns)
    if (!columns.length) throw new Error(t.needsColumn)
    const key = requestKey.value
    const body = { filter: toPeopleFilter(values.filter), columns, purpose: values.purpose as keyof typeof t.purposes }
    loaded.value = { key, listing: await api.post('/residents/list', body, { timeoutS: LIST_TIMEOUT_S }) }
    if (counts.data.value?.total.people !== loaded.value.listing.rows.length) refresh()
    freshUntil = Date.now() + FRESH_MS
    return loaded.value.listing
  }

  async function exportList(): Promise<void> {
    const columns = values.columns.map(each => ({ ...each }))
    const { headings, rows } = toTable(listing.value && Date.now() < freshUntil ? listing.value : await load(), columns)
    await exportTable(t.title, headings, rows)
    notice.value = t.exported(rows.length)
  }

  /** Count again after the register may have changed. The next export reads the names again too. */
  function refresh(): void {
    freshUntil = 0
    totals.value = undefined
    void counts.refresh()
  }

  return { form, isFiltered, totals, counts, listing, notice, load, exportList, refresh }
}
