<script setup lang="ts">
import { computed, ref } from 'vue'
import { loadCopy } from '../../../api/copies'
import type { CasePage, CategoryView } from '../../../api/types'
import { preloadComponent } from '../../../lib/preload'
import { entries } from '../../../outbox/outbox'
import Sheet from '../../../ui/Sheet.vue'
import { clearCategory, likelyCategories } from '../../../words/likely'
import { nameOf, words } from '../../../words/words'
import { DAY_LISTS } from '../../round/day/addresses'
import { t } from './words'

/** A report's optional category. */
const props = defineProps<{ options: CategoryView[]; text: string }>()
const selectedCode = defineModel<string | null>({ required: true })
const CategoryFinder = preloadComponent(() => import('../../../pickers/CategoryFinder.vue'))
const isChoosing = ref(false)

const recentCodes = ref<unknown[]>([])
void loadCopy<CasePage>(DAY_LISTS.reports).then(
  copy => (recentCodes.value = copy?.answer.items.map(({ category }) => category) ?? []),
)

const findOption = (code: unknown) => props.options.find(option => option.code === code)

/** Matches for the text come first, then the categories of the user's recent reports. */
const preferredCodes = computed(() =>
  [
    clearCategory(props.text, props.options),
    ...likelyCategories(props.text, props.options),
    ...entries.value.map(({ body }) => body.category),
    ...recentCodes.value,
  ].flatMap(code => findOption(code)?.code ?? []),
)

function choose(code: string) {
  selectedCode.value = code || null
  isChoosing.value = false
}
</script>

<template>
  <div class="wrap">
    <button type="button" class="button plain more" aria-haspopup="dialog" @click="isChoosing = true">
      {{ words.category }}{{ words.colon }}{{ nameOf(findOption(selectedCode)) || t.noCategory }} ›
    </button>
    <Sheet v-model="isChoosing" :title="words.category">
      <CategoryFinder
        :label="words.search"
        :hint="t.categoryHow"
        :none="t.unsure"
        :first="['', ...preferredCodes]"
        @chosen="choose"
      />
    </Sheet>
  </div>
</template>

<style scoped>
.more {
  margin-right: auto;
  padding: 0;
}
</style>
