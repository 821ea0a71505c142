<script setup lang="ts">
import { computed } from 'vue'
import { useChoice } from '../../router/choice'
import Frame from '../Frame.vue'
import PhoneChangeList from './PhoneChangeList.vue'
import SharedNumbers from './SharedNumbers.vue'
import { t } from './words'

// 号码核实: audits phone numbers that staff could misuse to act in a resident's name.

const { chosen, choose } = useChoice()
const selectedList = computed(() =>
  chosen.value === 'shared' || chosen.value === 'near_vote' ? chosen.value : 'pending',
)
</script>

<template>
  <Frame :title="t.title">
    <div class="phones stack">
      <h2>{{ t.title }}</h2>
      <div class="wrap">
        <button
          v-for="(name, key) in t.lists"
          :key="key"
          type="button"
          class="button"
          :class="{ main: key === selectedList }"
          :aria-pressed="key === selectedList"
          @click="choose(key)"
        >
          {{ name }}
        </button>
      </div>
      <p class="soft">{{ t.about[selectedList] }}</p>
      <SharedNumbers v-if="selectedList === 'shared'" />
      <PhoneChangeList v-else :key="selectedList" :only="selectedList" />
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
.wrap .button {
  width: auto;
}
.phones :deep(li) {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
</style>
