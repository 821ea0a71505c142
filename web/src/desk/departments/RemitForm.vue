<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { CategoryView, DepartmentUse, DepartmentView } from '../../api/types'
import FindField from '../../pickers/FindField.vue'
import { toCategoryItems, toDepartmentItems } from '../../pickers/items'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import { isOffered } from '../../session/session'
import PickField from '../../steps/PickField.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { errorMessage } from '../../api/action'
import { nameOf } from '../../words/words'
import { STREET_NAME, t } from './words'

/** Sets the places and categories of a property company or a street office. */
const { usage, others, categories, permitted } = defineProps<{
  usage: DepartmentUse
  others: DepartmentView[]
  categories: CategoryView[]
  /** The codes of the categories that each kind of body may lead. */
  permitted: Record<string, string[]>
}>()
const emit = defineEmits<{ done: [message: string] }>()

const { code, name_zh } = usage.department
const isStreet = STREET_NAME.test(name_zh)
const form = useForm({
  draft: `remit ${code}`,
  initial: {
    kind: (usage.remit?.kind ?? (isStreet ? 'street' : 'property')) as 'property' | 'street' | 'district',
    supervisor: usage.remit?.supervisor ?? (isStreet ? 'DDC' : 'ZJJ'),
    places: [...(usage.remit?.places ?? [])],
    categories: [...(usage.remit?.categories ?? [])],
  },
})
const { values } = form

const placeQueries = (['street', 'community', 'grid', 'building'] as const).map(tier =>
  useQuery(() => url('/reference/places', { tier, ended: true })),
)
const placeItems = computed(() => {
  const all = placeQueries.flatMap(query => query.data.value?.items ?? [])
  const byCode = new Map(all.map(each => [each.code, each]))
  return all
    .filter(each => isOffered(each) || values.places.includes(each.code))
    .map(each => ({ key: each.code, name: nameOf(each), hint: nameOf(byCode.get(each.parent ?? '')) }))
})
const loadError = computed(() => placeQueries.map(query => query.error.value).find(Boolean))
const categoryItems = computed(() =>
  toCategoryItems(
    categories.filter(
      each => (isOffered(each) && permitted[values.kind]?.includes(each.code)) || values.categories.includes(each.code),
    ),
  ),
)
const bureaus = toDepartmentItems(others.filter(each => !each.is_local && each.code !== 'COM'))

async function save() {
  const { kind, ...rest } = values
  await form.post(url('/departments/{code}/remit', { code }), { remit: kind === 'district' ? null : { kind, ...rest } })
  emit('done', t.remitSaved(nameOf(usage.department)))
}
</script>

<template>
  <AppForm :form="form" :action="save" :submit-label="t.save">
    <ChoiceField v-model="values.kind" :label="t.kind" :options="t.kinds" />
    <template v-if="values.kind !== 'district'">
      <ErrorMessage :error="loadError && errorMessage(loadError)" />
      <FormField id="remit-places" :label="t.places">
        <PickField id="remit-places" v-model="values.places" :label="t.places" :items="placeItems" several />
      </FormField>
      <FormField id="remit-categories" :label="t.leads">
        <PickField id="remit-categories" v-model="values.categories" :label="t.leads" :items="categoryItems" several />
      </FormField>
      <FindField v-model="values.supervisor" :label="t.supervisor" :hint="t.supervisorHow" :items="bureaus" required />
      <p v-if="!values.places.length || !values.categories.length" class="soft">{{ t.getsNothing }}</p>
    </template>
  </AppForm>
</template>
