<script setup lang="ts">
import { localDay } from '../../time/calendar'
import { useForm } from '../../forms/form'
import EffectiveDateField from './EffectiveDateField.vue'
import AppForm from '../../forms/AppForm.vue'
import { computed, ref } from 'vue'
import { formatFullDate } from '../../time/format'
import { nameOf } from '../../words/words'
import Changes from './Changes.vue'
import { changes, type Item, type Kind } from './data'
import { differences, fieldsOf } from './form'
import ItemFields from './ItemFields.vue'
import Removal from './Removal.vue'
import Touched from './Touched.vue'
import { t } from './words'

/** A category, a department or a place: how it is, what a change touches, and what was changed. */
const props = defineProps<{ kind: Kind; item: Item | undefined }>()
const emit = defineEmits<{ saved: [code: string]; removed: [] }>()

const PATHS = {
  category: '/reference/categories',
  department: '/reference/departments',
  place: '/reference/places',
} as const

const form = useForm({
  draft: `reference item ${props.item?.key ?? props.kind}`,
  initial: { ...fieldsOf(props.item), on: localDay() },
  keepValues: true,
})
const { values } = form
const done = ref('')
const own = computed(() =>
  changes.value.filter(each => each.kind === props.kind && each.code === props.item?.value.code),
)

async function save() {
  const changed = differences(props.kind, props.item, { ...values, street: values.street.trim() })
  const isUnchanged = !Object.keys(changed).length
  done.value = isUnchanged ? t.unchanged : ''
  if (isUnchanged) return
  // The server assigns the code of a new item.
  const code = props.item?.value.code
  const saved = await form.post(PATHS[props.kind], { ...changed, code: code!, on: values.on })
  done.value = t.saved(formatFullDate(values.on))
  emit('saved', saved.code)
}
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ item ? nameOf(item.value) : t.add }}</h2>
      <p class="soft">{{ t.kinds[kind] }}<template v-if="item && kind !== 'place'"> · {{ item.value.code }}</template><template v-if="item?.isClosed"> · {{ t.closed }}</template></p>
    </header>
    <Touched v-if="item" :kind="kind" :code="item.value.code" />
    <AppForm :form="form" :action="save" :submit-label="t.save">
      <ItemFields :model-value="values" :kind="kind" :code="item?.value.code" />
      <EffectiveDateField v-model="values.on" />
      <p v-if="done" role="status">{{ done }}</p>
    </AppForm>
    <Removal v-if="item && kind === 'place' && !item.isClosed" :code="item.value.code" @removed="emit('removed')" />
    <section v-if="own.length" class="history">
      <h3>{{ t.history }}</h3>
      <Changes :changes="own" />
    </section>
  </article>
</template>
