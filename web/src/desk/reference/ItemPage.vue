<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import { nameOf } from '../../words/words'
import ChangeImpact from './ChangeImpact.vue'
import ChangeList from './ChangeList.vue'
import { changes, findItem, type Item, type Kind } from './data'
import EffectiveDateField from './EffectiveDateField.vue'
import ItemFields from './ItemFields.vue'
import { changedFields, toFormFields } from './itemForm'
import PlaceRemoval from './PlaceRemoval.vue'
import { t } from './words'

/** Adds or edits a category, department or place, and shows its change history. */
const props = defineProps<{ kind: Kind; item: Item | undefined }>()
const emit = defineEmits<{ saved: [code: string]; removed: [] }>()

const CategoryFields = defineAsyncComponent(() => import('./categories/CategoryFields.vue'))
const PATHS = {
  category: '/reference/categories',
  department: '/reference/departments',
  place: '/reference/places',
} as const

const form = useForm({
  draft: `reference-item ${props.item?.key ?? props.kind}`,
  initial: { ...toFormFields(props.item), on: localDay() },
  keepValues: true,
})
const { values } = form
const statusMessage = ref('')
const changeHistory = computed(() =>
  changes.value.filter(each => each.kind === props.kind && each.code === props.item?.value.code),
)

/** Return the category that has a code, now or from a later day. */
const findHolder = (code: string) =>
  findItem('category', code)?.value ?? changes.value.find(each => each.kind === 'category' && each.code === code)

// The question whether a new name is a new meaning has been answered for the name that is saved.
watch(
  () => props.item?.value.name_zh,
  () => (values.meaning = ''),
)

async function save() {
  const changed = changedFields(props.kind, props.item, values)
  const isUnchanged = !Object.keys(changed).length
  statusMessage.value = isUnchanged ? t.unchanged : ''
  if (isUnchanged) return
  // The server assigns the code of a new item, unless the district gives a category its own.
  const code = props.item?.value.code ?? (values.code.trim() || undefined)
  const holder = !props.item && code && findHolder(code)
  if (holder) throw new FieldErrors({ code: t.codeTaken(nameOf(holder)) })
  const saved = await form.post(PATHS[props.kind], { ...changed, code: code!, on: values.on })
  statusMessage.value = t.saved(formatFullDate(values.on))
  emit('saved', saved.code)
}
</script>

<template>
  <PageLayout :heading="item ? nameOf(item.value) : t.add" narrow :rail-label="t.touches">
    <template #meta>
      {{ t.kinds[kind] }}
      <template v-if="item && kind === 'category'">· {{ item.value.code }}</template>
      <template v-if="item?.isClosed">· {{ t.closed }}</template>
    </template>
    <AppForm :form="form" :action="save" :submit-label="t.save">
      <CategoryFields v-if="kind === 'category'" :model-value="values" :item="item" />
      <ItemFields v-else :model-value="values" :kind="kind" :code="item?.value.code" />
      <EffectiveDateField v-model="values.on" />
      <p v-if="statusMessage" role="status">{{ statusMessage }}</p>
    </AppForm>
    <PlaceRemoval
      v-if="item && kind === 'place' && !item.isClosed"
      :code="item.value.code"
      @removed="emit('removed')"
    />
    <PageSection v-if="changeHistory.length" :heading="t.history">
      <ChangeList :changes="changeHistory" />
    </PageSection>
    <template v-if="item" #rail><ChangeImpact :kind="kind" :code="item.value.code" /></template>
  </PageLayout>
</template>
