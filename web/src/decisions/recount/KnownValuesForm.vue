<script setup lang="ts">
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import type { KnownValues } from './checks/check'
import { t } from './words'

/** Asks for hashes from the notice board, or the voter's receipt, to compare with the bundle. */
const props = defineProps<{ known: KnownValues }>()
const emit = defineEmits<{ compare: [known: KnownValues] }>()

const HASH_FIELDS = ['digest', 'root', 'rollRoot', 'ruleHash', 'key', 'earlier'] as const
const { earlier, receipts, ...hashes } = props.known
const initial: Record<string, string | undefined> = { ...hashes, earlier: earlier?.[0], receipt: receipts?.[0] }
// No draft: a receipt reveals its ballot once the bundle is published.
const form = useForm({ draft: false, initial, keepValues: true })
const { values } = form

async function loadReceiptFile({ target }: Event) {
  const [file] = (target as HTMLInputElement).files ?? []
  if (file) values.receipt = await file.text()
}

function compare() {
  const { earlier, receipt, ...others } = Object.fromEntries(
    Object.entries(values).map(([name, text]) => [name, text?.trim()]),
  )
  emit('compare', { ...others, earlier: earlier ? [earlier] : [], receipts: receipt ? [receipt] : [] })
}
</script>

<template>
  <AppForm :form="form" :action="compare" :submit-label="t.alsoNow">
    <p class="soft">{{ t.alsoHow }}</p>
    <TextField
      v-for="name in HASH_FIELDS"
      :id="name"
      :key="name"
      v-model="values[name]"
      :label="t.given[name]!"
      autocapitalize="off"
      spellcheck="false"
    />
    <TextField
      id="receipt"
      v-model="values.receipt"
      :label="t.given.receipt!"
      rows="2"
      autocapitalize="off"
      spellcheck="false"
    >
      <label class="file">
        <input class="unseen" type="file" accept=".json,application/json" @change="loadReceiptFile" />
        <span class="button">{{ t.receiptFile }}</span>
      </label>
    </TextField>
  </AppForm>
</template>

<style scoped>
.file .button {
  width: 100%;
}
</style>
