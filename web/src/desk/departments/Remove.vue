<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { DepartmentUse, DepartmentView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { inChinese, nameOf } from '../../words/words'
import { t } from './words'

/** What keeps a department from being removed, one after the other, and then its removal. */
const { use } = defineProps<{ use: DepartmentUse; categories: string[]; others: DepartmentView[]; people: number }>()
const emit = defineEmits<{ moved: []; done: [said: string] }>()

const heir = ref('')
const sending = useAction()
const { code } = use.department

const move = () =>
  sending.run(async () => {
    await api.post(url('/departments/{code}/categories/move', { code }), { department: heir.value })
    emit('moved')
  })

const remove = () =>
  sending.run(async () => {
    await api.post(url('/departments/{code}/removal', { code }))
    emit('done', t.removed(nameOf(use.department)))
  })
</script>

<template>
  <form @submit.prevent="categories.length ? move() : remove()">
    <p v-if="use.open_orders">{{ t.stillWorking(use.open_orders) }}</p>
    <template v-if="categories.length">
      <p>{{ t.stillResponsible }}</p>
      <p class="soft">{{ categories.join(inChinese() ? '、' : ', ') }}</p>
      <div class="field">
        <label for="department-heir">{{ t.heir }}</label>
        <select id="department-heir" v-model="heir" class="input" required>
          <option v-for="each in others" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
        </select>
      </div>
    </template>
    <p v-else-if="!use.open_orders" role="status">{{ t.removeHow }} {{ people ? t.accountsStay(people) : '' }}</p>
    <ErrorMessage :error="sending.error" />
    <button v-if="categories.length" class="button main" :disabled="sending.busy">{{ t.move }}</button>
    <button v-else-if="!use.open_orders" class="button main" :disabled="sending.busy">{{ t.reallyRemove }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
</style>
