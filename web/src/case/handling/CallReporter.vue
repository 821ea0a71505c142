<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { OrderView, PhoneRevealed } from '../../api/types'
import { account, hasRole } from '../../session/session'
import { t } from './words'

/** The reporter's number, for those who are at work on an order. It is fetched on request, and never stored. */
const props = defineProps<{ order: OrderView; anonymous?: boolean }>()

const LocalOffices = defineAsyncComponent(() => import('../../district/offices/LocalOffices.vue'))

const COMMUNITY = 'COM'
const department = computed(() => {
  if (hasRole('department')) return account.value?.department
  const isOwn = (hasRole('clerk') || hasRole('committee')) && account.value?.community === props.order.community
  return isOwn ? COMMUNITY : null
})
const isAtWork = computed(() => {
  const { state, parts, sandbox } = props.order
  const isOpen = parts?.some(each => each.department === department.value && each.state === 'open')
  return !sandbox && isOpen && ['signed', 'suspended'].includes(state)
})

const found = ref<PhoneRevealed>()
const asking = useAction()
/** Local staff can find a reporter who has no phone. They must not be asked about one whose number is withheld. */
const hasNoPhone = ref(false)
const show = () =>
  asking.run(
    async () => (found.value = await api.post(url('/department/orders/{order_id}/contact', props.order))),
    error => {
      const code = error instanceof Problem ? error.code : ''
      hasNoPhone.value = code === 'no_phone'
      if (code === 'reporter_unknown') asking.error = t.anonymous
    },
  )
watch(
  () => props.order.order_id,
  () => ([found.value, asking.error] = [undefined, '']),
)
</script>

<template>
  <p v-if="isAtWork && anonymous" class="soft unprinted">{{ t.anonymous }}</p>
  <div v-else-if="isAtWork" class="call unprinted">
    <template v-if="found">
      <p v-if="found.name">{{ t.name(found.name) }}</p>
      <a class="button" :href="`tel:${found.phone}`">{{ t.call(found.phone) }}</a>
      <a v-if="found.stated_phone" class="button" :href="`tel:${found.stated_phone}`">{{ t.callStated(found.stated_phone) }}</a>
    </template>
    <button v-else type="button" class="button" :disabled="asking.busy" @click="show">{{ t.show }}</button>
    <p v-if="asking.error" role="alert">{{ asking.error }}</p>
    <p v-else class="soft">{{ t.recorded }}</p>
    <div v-if="asking.error && hasNoPhone" class="stack"><LocalOffices :place="order.grid" /></div>
  </div>
</template>

<style scoped>
.call {
  display: grid;
  gap: var(--gap-1);
}
</style>
