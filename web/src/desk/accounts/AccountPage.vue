<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { AccountEntry, StaffAccount } from '../../api/types'
import { formatDateTime } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import Sheet from '../../ui/Sheet.vue'
import Tag from '../../ui/Tag.vue'
import { words } from '../../words/words'
import { t } from '../words'
import AccountEmail from './AccountEmail.vue'
import CloseAccount from './CloseAccount.vue'
import EditAccount from './EditAccount.vue'
import ResetPassword from './ResetPassword.vue'
import { formatPeriod, workplaceName, formatRoles, staff } from './staff'

/** A staff account: its appointments, history and actions. */
const props = defineProps<{ account: StaffAccount }>()
const emit = defineEmits<{ changed: [] }>()

const DIALOG_TITLES = {
  change: () => t.change,
  email: () => t.alertEmail,
  reset: () => (isInvited.value ? t.inviteAgain : t.resetPassword),
  close: () => t.closeAccount,
}
const openDialog = ref<keyof typeof DIALOG_TITLES | ''>('')
const historyEntries = ref<AccountEntry[]>([])
const isInvited = computed(() => props.account.state === 'invited')
const staffName = (id: string | null | undefined) =>
  id === 'system' ? t.system : (staff.value?.find(each => each.account_id === id)?.display_name ?? '')

watch(
  () => props.account,
  async ({ account_id: id }) => {
    const history = await api.get(url('/accounts/{account_id}/history', { account_id: id })).catch(() => null)
    if (history) historyEntries.value = history.items
  },
  { immediate: true },
)

function onSaved() {
  openDialog.value = ''
  emit('changed')
}
</script>

<template>
  <PageLayout :heading="account.display_name" narrow>
    <template #above>
      <Tag :tone="isInvited ? 'wait' : undefined">{{ t.states[account.state] }}</Tag>
      <span class="soft">{{ account.login }}</span>
    </template>
    <template v-if="account.state !== 'closed'" #meta>
      {{ account.second_factor ? t.withSecondFactor : t.withoutSecondFactor }}
      <template v-if="!isInvited && !account.signed_in">· {{ t.neverSignedIn }}</template>
    </template>
    <div v-if="account.state !== 'closed'" class="wrap">
      <button type="button" class="button" @click="openDialog = 'change'">{{ t.change }}</button>
      <button type="button" class="button" @click="openDialog = 'email'">{{ t.alertEmail }}</button>
      <button type="button" class="button" @click="openDialog = 'reset'">
        {{ isInvited ? t.inviteAgain : t.resetPassword }}
      </button>
      <button type="button" class="button end" @click="openDialog = 'close'">{{ t.closeAccount }}</button>
    </div>
    <p v-if="isInvited" class="mail" :class="account.mail">
      {{ account.mail ? t.mail[account.mail] : t.handedOver }}
      <button v-if="account.mail" type="button" class="button plain" @click="openDialog = 'reset'">
        {{ t.inviteAgain }}
      </button>
    </p>

    <PageSection :heading="t.appointments">
      <ul>
        <li v-for="(each, index) in account.appointments" :key="index">
          <strong>{{ formatRoles(each.roles) }}</strong>
          <span>{{ workplaceName(each) || t.district }}</span>
          <span class="soft">{{ formatPeriod(each) }}</span>
        </li>
      </ul>
    </PageSection>
    <PageSection v-if="historyEntries.length" :heading="t.history">
      <ol>
        <li v-for="(each, index) in historyEntries" :key="index">
          <span>
            {{ t.actions[each.action] }}
            <template v-if="staffName(each.other)">{{ words.colon }}{{ staffName(each.other) }}</template>
          </span>
          <span class="soft">{{ staffName(each.by) }}</span>
          <time class="soft" :datetime="each.at">{{ formatDateTime(each.at) }}</time>
        </li>
      </ol>
    </PageSection>

    <Sheet
      :model-value="!!openDialog"
      :title="openDialog ? DIALOG_TITLES[openDialog]() : ''"
      @update:model-value="openDialog = ''"
    >
      <EditAccount v-if="openDialog === 'change'" :account="account" @done="onSaved" />
      <AccountEmail v-else-if="openDialog === 'email'" :account="account" @done="onSaved" />
      <ResetPassword
        v-else-if="openDialog === 'reset'"
        :account="account"
        @changed="emit('changed')"
        @done="openDialog = ''"
      />
      <CloseAccount v-else-if="openDialog === 'close'" :account="account" @done="onSaved" />
    </Sheet>
    <span class="unseen">{{ words.qiaotou }}</span>
  </PageLayout>
</template>

<style scoped>
.mail {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  margin-top: var(--gap-3);
  padding: var(--gap-2) var(--gap-4);
  border-radius: var(--round);
  background: var(--sunk);
}
.mail.failed,
.mail.unknown {
  background: var(--lantern-pale);
  color: var(--lantern);
}
.mail .button {
  padding: 0;
}
.end {
  color: var(--seal);
}
li {
  display: grid;
  align-items: baseline;
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--hair);
  gap: 0 var(--gap-4);
  grid-template-columns: 1fr auto;
}
ul .soft {
  grid-column: 1 / -1;
}
time {
  grid-column: 1 / -1;
  font-variant-numeric: tabular-nums;
}
@media (min-width: 60rem) {
  li {
    grid-template-columns: 12rem 1fr auto;
  }
  ul .soft,
  time {
    grid-column: auto;
  }
}
</style>
