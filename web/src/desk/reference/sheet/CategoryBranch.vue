<script setup lang="ts">
import { computed, ref } from 'vue'
import type { CategoryPreview, ListedCategory } from '../../../api/types'
import { nameOf } from '../../../words/words'
import { t as ofTraits } from '../categories/words'
import { formatLimit } from '../data'
import { t as reference } from '../words'
import ChoiceEditor from './ChoiceEditor.vue'
import { leadName, listMembers, type Choice } from './choices'
import { t } from './words'

/** A group of a sheet with its members, or one category. While a search is on, only the codes in `found` show. */
const props = defineProps<{ item: ListedCategory; preview: CategoryPreview; found: Set<string> | undefined }>()
const emit = defineEmits<{ choose: [code: string, choice: Choice] }>()

const isEditing = ref(false)
const isUnfolded = ref(!!props.item.parent)
const members = computed(() => (props.item.traits ? [] : listMembers(props.preview.items, props.item.code)))
const leaves = computed(() => members.value.filter(each => each.traits))
const children = computed(() =>
  members.value.filter(each => each.parent === props.item.code && (props.found?.has(each.code) ?? true)),
)
const isOpen = computed(() => isUnfolded.value || !!props.found)

/** Return the values that the group's categories have, the commonest first. */
function summarise(valueOf: (each: ListedCategory) => string): string {
  const counts = new Map<string, number>()
  for (const value of leaves.value.map(valueOf)) counts.set(value, (counts.get(value) ?? 0) + 1)
  const sorted = [...counts].sort((a, b) => b[1] - a[1])
  return sorted.map(([value, count]) => (sorted.length > 1 ? t.counted(value, count) : value)).join(t.comma)
}

const describeLead = ({ lead, unassigned }: ListedCategory): string => (unassigned ? t.noLead : leadName(lead))

const facts = computed(() => {
  const { traits, limit, kind, urgency } = props.item
  if (!traits) return isOpen.value ? [] : [summarise(describeLead)]
  const like = props.preview.standard.find(each => each.code === traits.resembles)
  return [
    describeLead(props.item),
    formatLimit(limit ?? ''),
    reference.caseKinds[kind ?? ''],
    reference.urgencies[urgency ?? ''],
    like && t.like(nameOf(like)),
    traits.flags?.includes('publishable') && t.fields.publishable,
  ].filter(Boolean)
})
const marks = computed(() => {
  const { procedure = 'repair', purposes = [], flags = [] } = props.item.traits ?? {}
  const names = [
    procedure !== 'repair' && ofTraits.procedures[procedure],
    flags.includes('personal') && t.fields.personal,
    ...purposes.map(each => ofTraits.purposes[each]),
  ]
  return new Set([...names, t.states[props.item.state]].filter(Boolean) as string[])
})

function choose(choice: Choice) {
  isEditing.value = false
  emit('choose', props.item.code, choice)
}
</script>

<template>
  <li>
    <div class="row">
      <div>
        <p class="wrap">
          <span v-if="item.traits">{{ item.name_zh }}</span>
          <button v-else type="button" class="fold" :aria-expanded="isOpen" @click="isUnfolded = !isUnfolded">
            <span aria-hidden="true">{{ isOpen ? '▾ ' : '▸ ' }}</span>
            <strong>{{ t.counted(item.name_zh, leaves.length) }}</strong>
          </button>
          <span class="soft">{{ item.code }}</span>
          <span v-for="mark in marks" :key="mark" class="mark">{{ mark }}</span>
        </p>
        <p class="soft">{{ facts.join(' · ') }}</p>
      </div>
      <button
        v-if="item.traits || leaves.length"
        type="button"
        class="button plain"
        :aria-expanded="isEditing"
        @click="isEditing = !isEditing"
      >
        {{ item.traits ? t.change : t.changeGroup }}
        <span class="unseen">{{ item.name_zh }}</span>
      </button>
    </div>
    <ChoiceEditor
      v-if="isEditing"
      :item="item"
      :members="leaves"
      :standard="preview.standard"
      @choose="choose"
      @cancel="isEditing = false"
    />
    <ul v-if="isOpen && children.length">
      <CategoryBranch
        v-for="child in children"
        :key="child.code"
        :item="child"
        :preview="preview"
        :found="found"
        @choose="(code, choice) => emit('choose', code, choice)"
      />
    </ul>
  </li>
</template>

<style scoped>
.row {
  position: relative;
  display: grid;
  align-items: center;
  gap: var(--gap-3);
  grid-template-columns: minmax(0, 1fr) auto;
  padding: var(--gap-1) 0;
  border-top: 1px solid var(--line);
}
.mark {
  color: var(--lantern);
  font-weight: 600;
}
.fold {
  min-height: 2rem;
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  font: inherit;
  text-align: start;
  cursor: pointer;
}
ul {
  padding-inline-start: var(--gap-4);
}
</style>
