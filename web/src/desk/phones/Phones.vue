<script setup lang="ts">
import { computed } from 'vue'
import { useChoice } from '../../router/choice'
import Chips from '../../ui/Chips.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Frame from '../Frame.vue'
import PhoneChangeList from './PhoneChangeList.vue'
import SharedNumbers from './SharedNumbers.vue'
import { t } from './words'

// 号码变更: audits phone numbers that staff could misuse to act in a resident's name.

const LISTS = ['all', 'near_vote', 'shared'] as const
const { chosen, choose } = useChoice()
const list = computed(() => LISTS.find(each => each === chosen.value) ?? 'all')
const options = computed(() => LISTS.map(value => ({ value, name: t.lists[value] })))
</script>

<template>
  <Frame :title="t.title">
    <PageLayout :heading="t.title" narrow>
      <div class="phones stack">
        <Chips :model-value="list" :label="t.title" :options="options" @update:model-value="choose" />
        <p class="soft">{{ t.about[list] }}</p>
        <SharedNumbers v-if="list === 'shared'" />
        <PhoneChangeList v-else :key="list" :near-vote="list === 'near_vote'" />
      </div>
    </PageLayout>
  </Frame>
</template>

<style scoped>
.phones :deep(li) {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--hair);
}
</style>
