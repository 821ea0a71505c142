<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import type { TextPreviews } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

// Previews each notification text, with the key that names its template in the settings.

const texts = ref<TextPreviews | null>(null)
const loading = useAction()
const load = () => loading.run(async () => (texts.value ??= await api.get('/operations/texts')))
</script>

<template>
  <section class="card">
    <details @toggle="load">
      <summary>{{ t.texts }}</summary>
      <ErrorMessage :error="loading.error" />
      <ul>
        <li v-for="preview in texts?.items" :key="preview.template">
          <p class="soft">
            <code>{{ preview.template }}</code>
            <br />
            {{ preview.kind ? t.textKinds[preview.kind] : t.textKinds.stays }}
          </p>
          <div>
            <p lang="zh-CN">{{ preview.text_zh }}</p>
            <p lang="en" class="soft">{{ preview.text_en }}</p>
          </div>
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
