<script setup lang="ts">
import { Link, Printer } from '@lucide/vue'
import { computed, defineAsyncComponent } from 'vue'
import { copyText } from '../../lib/clipboard'
import PrintButton from '../../print/PrintButton.vue'
import Highlighted from '../../ui/Highlighted.vue'
import Tag from '../../ui/Tag.vue'
import type { Tone } from '../../ui/tone'
import { useCase } from '../view/state'
import { t } from './words'

/** A case's state, number and title, with buttons to copy its progress or its link and to print it. */
defineProps<{ heading: string }>()

const CaseProgressButton = defineAsyncComponent(() => import('../progress/CaseProgressButton.vue'))

const DONE_STATES = ['closed', 'archived', 'completed']
const DROPPED_STATES = ['merged', 'refused', 'cancelled', 'returned', 'recalled']

const { view, order, subject, caseId, stateLabel, isDanger, placeWords, showToast } = useCase()
const tone = computed((): Tone | undefined => {
  if (isDanger.value) return 'late'
  if (DROPPED_STATES.includes(subject.value.state)) return undefined
  return DONE_STATES.includes(subject.value.state) ? 'good' : 'wait'
})
const path = computed(() => (order.value ? `/orders/${order.value.order_id}` : `/cases/${caseId}`))

async function copyLink() {
  const link = location.origin + path.value
  showToast((await copyText(link)) ? t.copied : link)
}
</script>

<template>
  <header>
    <div class="top">
      <Tag :tone="tone">{{ stateLabel }}</Tag>
      <a class="number soft" :href="path">{{ subject.number }}</a>
      <CaseProgressButton v-if="view && !order?.sandbox" :view="view" />
      <button
        type="button"
        class="button plain square unprinted"
        :aria-label="t.copyLink"
        :title="t.copyLink"
        @click="copyLink"
      >
        <Link />
      </button>
      <PrintButton class="plain square" :aria-label="t.print" :title="t.print"><Printer /></PrintButton>
    </div>
    <h2><Highlighted :text="heading" :words="placeWords" /></h2>
  </header>
</template>

<style scoped>
.top {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--gap-2);
  min-height: var(--touch);
  margin-top: calc(-1 * var(--gap-2));
}
.number {
  margin-right: auto;
  font-variant-numeric: tabular-nums;
  text-decoration: none;
}
.number:hover {
  text-decoration: underline;
}
h2 {
  font-size: var(--size-xl);
  line-height: 1.35;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
