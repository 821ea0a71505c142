<script setup lang="ts">
import { Plus } from '@lucide/vue'
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import type { StaffAccount } from '../../api/types'
import { useChoice } from '../../router/choice'
import { useNow } from '../../time/clock'
import Chips from '../../ui/Chips.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { toOptions } from '../../ui/options'
import SearchField from '../../ui/SearchField.vue'
import Sheet from '../../ui/Sheet.vue'
import { words } from '../../words/words'
import Panes from '../Panes.vue'
import Rows from '../Rows.vue'
import { t } from '../words'
import AccountPage from './AccountPage.vue'
import InviteForm from './InviteForm.vue'
import { ACCOUNT_FILTERS, workplaceName, loadPlaces, loadStaff, formatRoles, staff, type AccountFilter } from './staff'

/** Selected in place of an account id to open the staff file. */
const STAFF_FILE_KEY = 'file'
/** Changes of accounts are not pushed. */
const REFRESH_MS = 15_000
const StaffFile = defineAsyncComponent(() => import('../staffing/StaffFile.vue'))

const search = ref('')
const showsClosed = ref(false)
const filter = ref<AccountFilter>('everybody')
const isInviting = ref(false)
const loading = useAction({ concurrent: true })
const { chosen: selectedId, choose } = useChoice()

const selectedAccount = computed(() => staff.value?.find(account => account.account_id === selectedId.value))
const filteredAccounts = computed(() => {
  const terms = search.value.trim().toLowerCase().split(/\s+/)
  return (staff.value ?? []).filter(account => {
    const text =
      `${account.display_name} ${account.login} ${formatRoles(account.roles)} ${workplaceName(account)}`.toLowerCase()
    return (
      (showsClosed.value || account.state !== 'closed') &&
      ACCOUNT_FILTERS[filter.value](account) &&
      terms.every(term => text.includes(term))
    )
  })
})
const rows = computed(() =>
  filteredAccounts.value.map(account => ({
    key: account.account_id,
    name: account.display_name,
    hint: [formatRoles(account.roles), workplaceName(account)].filter(Boolean).join(' · ') || account.login,
    state: statusLabel(account),
    waits: account.state !== 'closed',
  })),
)

function statusLabel({ state, signed_in: hasSignedIn, mail }: StaffAccount): string {
  if (state === 'invited' && mail === 'failed') return t.filters.notDelivered
  if (state !== 'active') return t.states[state]
  return hasSignedIn === false ? t.neverSignedIn : ''
}

const load = () => loading.run(() => Promise.all([loadStaff(), loadPlaces()]))
void load()
watch(useNow(REFRESH_MS), () => document.hidden || load())
</script>

<template>
  <Panes :title="t.accounts" :chosen="!!selectedAccount || selectedId === STAFF_FILE_KEY" @back="choose('')">
    <template #tools>
      <div class="wrap">
        <button
          type="button"
          class="button"
          :class="{ main: selectedId !== STAFF_FILE_KEY }"
          @click="isInviting = true"
        >
          <Plus />
          {{ t.invite }}
        </button>
        <button type="button" class="button" @click="choose(STAFF_FILE_KEY)">{{ t.fromFile }}</button>
      </div>
      <SearchField v-model="search" :label="t.findPeople" is-local />
      <Chips v-model="filter" :label="t.which" :options="toOptions(t.filters)" />
      <div class="list-count">
        <span class="soft" role="status">{{ staff ? t.people(filteredAccounts.length) : '' }}</span>
        <label class="soft">
          <input v-model="showsClosed" type="checkbox" />
          {{ t.showClosed }}
        </label>
      </div>
    </template>
    <template #list>
      <div v-if="loading.error" class="aside">
        <ErrorMessage :error="loading.error" />
        <button type="button" class="button" @click="load">{{ words.tryAgain }}</button>
      </div>
      <p v-else-if="!staff" class="aside">{{ words.loading }}</p>
      <p v-else-if="!filteredAccounts.length" class="aside" data-empty>{{ t.nobodyFound }}</p>
      <Rows v-else :rows="rows" :chosen="selectedId" @choose="choose" />
      <Sheet v-model="isInviting" :title="t.invite">
        <InviteForm @invited="load" @done="isInviting = false" />
      </Sheet>
    </template>

    <AccountPage v-if="selectedAccount" :key="selectedAccount.account_id" :account="selectedAccount" @changed="load" />
    <StaffFile v-else-if="selectedId === STAFF_FILE_KEY" />
    <p v-else class="aside">{{ t.choose }}</p>
  </Panes>
</template>
