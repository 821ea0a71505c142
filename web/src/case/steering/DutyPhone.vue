<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { read, refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { SetDutyPhoneLimits } from '../../api/lengths'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** 值班电话: the number of a department or a community, which can be put right where it is shown. */
const props = defineProps<{ unit: string; name: string; editable: boolean }>()

const phones = read(() => '/duty-phones').answer
const phone = computed(() => phones.value?.phones[props.unit] ?? '')
const typed = ref<string | null>(null)
const sending = useAction()
const save = () =>
  sending.run(async () => {
    await api.post('/duty-phones', { unit: props.unit, phone: typed.value ?? '' })
    typed.value = null
    refreshAll()
  })
</script>

<template>
  <form v-if="typed !== null" class="wrap" @submit.prevent="save">
    <input v-model="typed" class="input" type="tel" :aria-label="t.dutyPhone" v-bind="SetDutyPhoneLimits.phone">
    <button class="button" :disabled="sending.busy">{{ t.save }}</button>
    <button type="button" class="button plain" @click="typed = null">{{ t.cancel }}</button>
    <ErrorMessage :error="sending.error" />
  </form>
  <p v-else-if="phones">
    {{ name }} {{ t.dutyPhone }}
    <a v-if="phone" :href="`tel:${phone}`">{{ phone }}</a><span v-else class="soft">{{ t.noPhone }}</span>
    <button v-if="editable" type="button" class="button plain" :aria-label="t.setPhone(name)" @click="typed = phone">{{ phone ? t.edit : t.fillIn }}</button>
  </p>
</template>
