<script setup lang="ts">
import { errorMessage, useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { runConcurrently } from '../../lib/async'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { t } from './words'

/** Signs for orders with one click or key. */
const props = defineProps<{ ids: string[]; secondary?: boolean }>()
const emit = defineEmits<{ signed: [message: string] }>()

const signing = useAction()

async function signAll() {
  const { ids } = props
  const failed = await runConcurrently(ids, id =>
    api.post(url('/department/orders/{order_id}/signature', { order_id: id }), {}),
  )
  const [error] = failed.values()
  if (failed.size === ids.length) throw error
  const refusal = error ? [t.notSigned(failed.size, errorMessage(error))] : []
  emit('signed', [t.signed(ids.length - failed.size), ...refusal].join(' '))
}
const sign = () => props.ids.length && signing.run(signAll)
useKeys([{ keys: ['s'], name: () => t.sign(props.ids.length), handler: () => void sign() }])
</script>

<template>
  <button
    type="button"
    class="button"
    :class="{ main: !secondary }"
    :disabled="!ids.length || signing.busy"
    @click="sign"
  >
    {{ t.sign(ids.length) }}
    <KeyCap of="s" />
  </button>
  <ErrorMessage :error="signing.error" />
</template>
