<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useAction } from '../../api/action'
import type { StaffAccount } from '../../api/types'
import { useChoice } from '../../router/choice'
import Sheet from '../../ui/Sheet.vue'
import { words } from '../../words/words'
import Panes from '../Panes.vue'
import Rows from '../Rows.vue'
import { t } from '../words'
import AccountPage from './AccountPage.vue'
import Invite from './Invite.vue'
import { FILTERS, placeOf, readPlaces, readStaff, rolesOf, staff, type Filter } from './staff'

const FILE = 'file'
const StaffFile = defineAsyncComponent(() => import('../staffing/StaffFile.vue'))

const search = ref('')
const withClosed = ref(false)
const filter = ref<Filter>('everybody')
const inviting = ref(false)
const loading = useAction({ concurrent: true })
const { chosen: chosenId, choose } = useChoice()

const chosen = computed(() => staff.value?.find(each => each.account_id === chosenId.value))
const shown = computed(() => {
  const typed = search.value.trim().toLowerCase().split(/\s+/)
  return (staff.value ?? []).filter(each => {
    const text = `${each.display_name} ${each.login} ${rolesOf(each.roles)} ${placeOf(each)}`.toLowerCase()
    return (
      (withClosed.value || each.state !== 'closed') &&
      FILTERS[filter.value](each) &&
      typed.every(part => text.includes(part))
    )
  })
})
const rows = computed(() =>
  shown.value.map(each => ({
    key: each.account_id,
    name: each.display_name,
    hint: [rolesOf(each.roles), placeOf(each)].filter(Boolean).join(' · ') || each.login,
    state: stateOf(each),
    waits: each.state !== 'closed',
  })),
)

function stateOf({ state, signed_in: hasSignedIn, mail }: StaffAccount): string {
  if (state === 'invited' && mail === 'failed') return t.filters.notDelivered
  if (state !== 'active') return t.states[state]
  return hasSignedIn === false ? t.neverSignedIn : ''
}

async function load() {
  await loading.run(() => Promise.all([readStaff(), readPlaces()]))
}
void load()
</script>

<template>
  <Panes :title="t.accounts" :chosen="!!chosen || chosenId === FILE" @back="choose('')">
    <template #list>
      <div class="tools">
        <button type="button" class="button main" @click="inviting = true">{{ t.invite }}</button>
        <button type="button" class="button" @click="choose(FILE)">{{ t.fromFile }}</button>
        <input v-model="search" class="input" type="search" :aria-label="t.findPeople" :placeholder="t.findPeople">
        <select v-model="filter" class="input" :aria-label="t.which">
          <option v-for="(name, value) in t.filters" :key="value" :value="value">{{ name }}</option>
        </select>
        <div class="count">
          <span class="soft" role="status">{{ staff ? t.people(shown.length) : '' }}</span>
          <label class="soft"><input v-model="withClosed" type="checkbox"> {{ t.showClosed }}</label>
        </div>
      </div>
      <div v-if="loading.error" class="aside"><p class="fault" role="alert">{{ loading.error }}</p><button type="button" class="button" @click="load">{{ words.tryAgain }}</button></div>
      <p v-else-if="!staff" class="aside">{{ words.loading }}</p>
      <p v-else-if="!shown.length" class="aside" data-empty>{{ t.nobodyFound }}</p>
      <Rows v-else :rows="rows" :chosen="chosenId" @choose="choose" />
      <Sheet v-model="inviting" :title="t.invite">
        <Invite @invited="load" @done="inviting = false" />
      </Sheet>
    </template>

    <AccountPage v-if="chosen" :key="chosen.account_id" :account="chosen" @changed="load" />
    <StaffFile v-else-if="chosenId === FILE" />
    <p v-else class="aside">{{ t.choose }}</p>
  </Panes>
</template>
