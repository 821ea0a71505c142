<script setup lang="ts">
import { ref } from 'vue'
import { attempt } from '../../api/attempt'
import { ObjectToAssemblyLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { draft } from '../../outbox/draft'
import { take } from '../queue/step'
import { t } from './words'

/** 异议 that a resident makes in person, at the window or to the committee. */
const props = defineProps<{ assemblyId: string }>()
const emit = defineEmits<{ taken: [] }>()
const { fields, clear } = draft(`objection ${props.assemblyId}`, { text: '' }, [])
const isTaken = ref(false)
const sending = attempt()

const submit = () =>
  sending.run(async () => {
    isTaken.value = false
    await take(url('/assemblies/{assembly_id}/objections', { assembly_id: props.assemblyId }), { ...fields.value })
    clear()
    isTaken.value = true
    emit('taken')
  })
</script>

<template>
  <form class="stack" @submit.prevent="submit">
    <label class="field"><span class="label">{{ t.objectHow }}</span><textarea v-model="fields.text" class="input" required v-bind="ObjectToAssemblyLimits.text" /></label>
    <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
    <p v-if="isTaken" role="status">{{ t.objected }}</p>
    <div><button class="button" :disabled="sending.busy">{{ t.takeObjection }}</button></div>
  </form>
</template>
