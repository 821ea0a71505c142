<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { ObjectToAssemblyLimits, ObjectToVoteLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { t as ofAssemblies } from '../../decisions/assembly/words'
import { draft } from '../../forms/legacyDraft'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** 异议 that a resident makes in person, at the window or to the committee. */
const props = defineProps<{ to: 'assembly' | 'roll' | 'result'; id: string }>()
const emit = defineEmits<{ taken: [] }>()
const { fields, clear } = draft(`objection ${props.id}`, { text: '' }, [])
/** An objection to an assembly is published; one to a vote is not, so it can name people. */
const target = computed(() =>
  props.to === 'assembly'
    ? {
        path: url('/assemblies/{assembly_id}/objections', { assembly_id: props.id }),
        limits: ObjectToAssemblyLimits.text,
        label: ofAssemblies.objectHow,
        done: ofAssemblies.objected,
      }
    : {
        path: url('/votes/{vote_id}/objections', { vote_id: props.id }),
        limits: ObjectToVoteLimits.text,
        label: t.objectHow[props.to],
        done: t.objected,
      },
)
const isTaken = ref(false)
const sending = useAction()

const submit = () =>
  sending.run(async () => {
    isTaken.value = false
    await api.post(target.value.path, { ...fields.value })
    clear()
    isTaken.value = true
    emit('taken')
  })
</script>

<template>
  <form class="stack" @submit.prevent="submit">
    <label class="field"><span class="label">{{ target.label }}</span><textarea v-model="fields.text" class="input" :readonly="sending.busy" required v-bind="target.limits" /></label>
    <ErrorMessage :error="sending.error" />
    <p v-if="isTaken" role="status">{{ target.done }}</p>
    <div><button class="button" :disabled="sending.busy">{{ ofAssemblies.takeObjection }}</button></div>
  </form>
</template>
