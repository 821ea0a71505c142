<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { getResponse } from '../../api/client'
import { url } from '../../api/routes'
import { words } from '../../words/words'
import { blocksOf } from './runbook'

/** A page of the runbook, with links to the others. */
const page = defineModel<string>({ required: true })
const text = shallowRef('')
const failed = shallowRef(false)
const blocks = computed(() => blocksOf(text.value))

watch(
  page,
  async name => {
    const answer = await getResponse(url('/operations/runbook/{page}', { page: name })).catch(() => null)
    failed.value = !answer?.ok
    if (answer?.ok) text.value = await answer.text()
  },
  { immediate: true },
)
</script>

<template>
  <p v-if="failed" role="alert">{{ words.unreachable }}</p>
  <p v-else-if="!text" role="status">{{ words.loading }}</p>
  <article v-else lang="en">
    <component :is="{ h1: 'h3', h2: 'h4' }[each.kind as 'h1'] ?? each.kind" v-for="(each, at) in blocks" :key="at">
      <component :is="each.kind === 'ul' || each.kind === 'ol' ? 'li' : 'span'" v-for="(line, row) in each.lines" :key="row">
        <template v-for="(piece, place) in line" :key="place">
          <strong v-if="piece.kind === 'strong'">{{ piece.text }}</strong>
          <code v-else-if="piece.kind === 'code'">{{ piece.text }}</code>
          <button v-else-if="piece.page" type="button" @click="page = piece.page">{{ piece.text }}</button>
          <template v-else>{{ piece.text }}</template>
        </template>
      </component>
    </component>
  </article>
</template>

<style scoped>
article {
  display: grid;
  gap: var(--gap-3);
  line-height: 1.6;
  grid-template-columns: minmax(0, 1fr);
}
h3 {
  font-size: var(--size-l);
}
h4 {
  margin-top: var(--gap-2);
  font-size: var(--size-m);
}
ul,
ol {
  display: grid;
  gap: var(--gap-2);
  padding-left: 1.25rem;
}
ul {
  list-style: disc;
}
ol {
  list-style: decimal;
}
code {
  padding: 0.125em 0.25em;
  border-radius: 0.25rem;
  background: var(--sunk);
  font-size: 0.9em;
  overflow-wrap: anywhere;
}
button {
  padding: 0;
  border: 0;
  background: none;
  color: var(--river);
  cursor: pointer;
  text-decoration: underline;
}
</style>
