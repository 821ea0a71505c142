<script setup lang="ts">
import { ref } from 'vue'
import type { Known } from './checks/check'
import { t } from './words'

/** What the reader knows from elsewhere: from the notice board, or from when they voted. */
const props = defineProps<{ known: Known }>()
const emit = defineEmits<{ compare: [known: Known] }>()

const VALUES = ['digest', 'root', 'rollRoot', 'ruleHash', 'key'] as const
const { earlier: [digest] = [], receipts: [kept] = [], ...single } = props.known
const values = ref<Record<string, string | undefined>>({ ...single, earlier: digest, receipt: kept })

async function read({ target }: Event) {
  const [file] = (target as HTMLInputElement).files ?? []
  if (file) values.value.receipt = await file.text()
}

function compare() {
  const { earlier, receipt, ...others } = Object.fromEntries(
    Object.entries(values.value).map(([name, text]) => [name, text?.trim()]),
  )
  emit('compare', { ...others, earlier: earlier ? [earlier] : [], receipts: receipt ? [receipt] : [] })
}
</script>

<template>
  <form @submit.prevent="compare">
    <p class="soft">{{ t.alsoHow }}</p>
    <div v-for="name in [...VALUES, 'earlier']" :key="name" class="field">
      <label :for="name">{{ t.given[name] }}</label>
      <input :id="name" v-model="values[name]" class="input" autocapitalize="off" autocomplete="off" spellcheck="false">
    </div>
    <div class="field">
      <label for="receipt">{{ t.given.receipt }}</label>
      <textarea id="receipt" v-model="values.receipt" class="input" autocapitalize="off" spellcheck="false" />
      <label class="file"><input class="unseen" type="file" accept=".json,application/json" @change="read"><span class="button">{{ t.receiptFile }}</span></label>
    </div>
    <button class="button main">{{ t.alsoNow }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
.file .button {
  width: 100%;
}
</style>
