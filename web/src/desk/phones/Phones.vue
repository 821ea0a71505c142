<script setup lang="ts">
import { computed } from 'vue'
import { useChoice } from '../../router/choice'
import Frame from '../Frame.vue'
import Changes from './Changes.vue'
import Shared from './Shared.vue'
import { t } from './words'

/** 号码核实: the numbers with which staff could act in a resident's name. */
const { chosen, choose } = useChoice()
const list = computed(() => (chosen.value === 'shared' || chosen.value === 'near_vote' ? chosen.value : 'pending'))
</script>

<template>
  <Frame :title="t.title">
    <div class="phones stack">
      <h2>{{ t.title }}</h2>
      <div class="lists">
        <button v-for="(name, key) in t.lists" :key="key" type="button" class="button" :class="{ main: key === list }" :aria-pressed="key === list" @click="choose(key)">{{ name }}</button>
      </div>
      <p class="soft">{{ t.about[list] }}</p>
      <Shared v-if="list === 'shared'" />
      <Changes v-else :key="list" :only="list" />
    </div>
  </Frame>
</template>

<style scoped>
.phones {
  width: min(52rem, 100%);
  margin: 0 auto;
  padding: var(--gap-6) var(--gap-4);
  align-content: start;
}
.lists {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.lists .button {
  width: auto;
}
.phones :deep(li) {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
</style>
