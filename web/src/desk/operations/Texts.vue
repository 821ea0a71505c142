<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import type { TextPreviews } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** Every text as people get it, with the key under which its template is named in the settings. */
const texts = ref<TextPreviews | null>(null)
const reading = useAction()
const load = () => reading.run(async () => (texts.value ??= await api.get('/operations/texts')))
</script>

<template>
  <section class="card">
    <details @toggle="load">
      <summary>{{ t.texts }}</summary>
      <ErrorMessage :error="reading.error" />
      <ul>
        <li v-for="each in texts?.items" :key="each.template">
          <p class="soft"><code>{{ each.template }}</code><br>{{ each.kind ? t.textKinds[each.kind] : t.textKinds.stays }}</p>
          <div><p lang="zh-CN">{{ each.text_zh }}</p><p lang="en" class="soft">{{ each.text_en }}</p></div>
        </li>
      </ul>
    </details>
  </section>
</template>

<style scoped>
summary {
  font-size: var(--size-l);
  font-weight: 650;
  cursor: pointer;
}
li {
  display: grid;
  gap: var(--gap-4);
  margin-top: var(--gap-2);
  padding-top: var(--gap-2);
  border-top: 1px solid var(--line);
  grid-template-columns: 1fr 3fr;
  overflow-wrap: anywhere;
}
</style>
