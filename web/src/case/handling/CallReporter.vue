<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { OrderView, PhoneRevealed } from '../../api/types'
import { account, hasRole } from '../../session/session'
import { t } from './words'

/** Reveals the reporter's phone number to the department working on an order. It is never stored. */
const props = defineProps<{ order: OrderView; anonymous?: boolean }>()

const LocalOffices = defineAsyncComponent(() => import('../../district/offices/LocalOffices.vue'))

const COMMUNITY_DEPARTMENT = 'COM'
const ownDepartment = computed(() => {
  if (hasRole('department')) return account.value?.department
  if (props.order.passing) return props.order.department
  const isOwn = (hasRole('clerk') || hasRole('committee')) && account.value?.community === props.order.community
  return isOwn ? COMMUNITY_DEPARTMENT : null
})
const isWorkingOnOrder = computed(() => {
  const { state, parts, sandbox } = props.order
  const isOpen = parts?.some(part => part.department === ownDepartment.value && part.state === 'open')
  return !sandbox && isOpen && ['signed', 'suspended'].includes(state)
})

const contact = ref<PhoneRevealed>()
const lookup = useAction()
/** The reporter has no phone, so local staff may be asked to find them. False if the number is only withheld. */
const hasNoPhone = ref(false)
const revealPhone = () =>
  lookup.run(
    async () => (contact.value = await api.post(url('/department/orders/{order_id}/contact', props.order))),
    error => {
      const code = error instanceof Problem ? error.code : ''
      hasNoPhone.value = code === 'no_phone'
      if (code === 'reporter_unknown') lookup.error = t.anonymous
    },
  )
watch(
  () => props.order.order_id,
  () => {
    contact.value = undefined
    lookup.error = ''
  },
)
</script>

<template>
  <p v-if="isWorkingOnOrder && anonymous" class="soft unprinted">{{ t.anonymous }}</p>
  <div v-else-if="isWorkingOnOrder" class="call unprinted">
    <template v-if="contact">
      <p v-if="contact.name">{{ t.name(contact.name) }}</p>
      <a class="button" :href="`tel:${contact.phone}`">{{ t.call(contact.phone) }}</a>
      <a v-if="contact.stated_phone" class="button" :href="`tel:${contact.stated_phone}`">
        {{ t.callStated(contact.stated_phone) }}
      </a>
    </template>
    <button v-else type="button" class="button" :disabled="lookup.busy" @click="revealPhone">{{ t.show }}</button>
    <p v-if="lookup.error" role="alert">{{ lookup.error }}</p>
    <p v-else class="soft">{{ t.recorded }}</p>
    <div v-if="lookup.error && hasNoPhone" class="stack"><LocalOffices :place="order.grid" /></div>
  </div>
</template>

<style scoped>
.call {
  display: grid;
  gap: var(--gap-1);
}
</style>
