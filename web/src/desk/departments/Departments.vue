<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { AddDepartmentLimits } from '../../api/lengths'
import { href, url } from '../../api/routes'
import type { CategoryView, DepartmentUse, DepartmentView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { canDownload } from '../../lib/capabilities'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Sheet from '../../ui/Sheet.vue'
import { nameOf, words } from '../../words/words'
import { loadPlaces, loadStaff, staff } from '../accounts/staff'
import FileImport from '../reference/FileImport.vue'
import RemitForm from './RemitForm.vue'
import RemoveDepartment from './RemoveDepartment.vue'
import Rename from './Rename.vue'
import { t } from './words'

// The district's departments: add, rename, limit to places, remove and bring back.

const emit = defineEmits<{ saved: [] }>()

const usages = shallowRef<DepartmentUse[]>()
const categoriesByCode = shallowRef(new Map<string, CategoryView>())
const localCategories = shallowRef<Record<string, string[]>>({})
const form = useForm({ draft: 'new-department', initial: { name: '' } })
const { values } = form
/** A name that the server refused as too similar to an existing one. The user may add it anyway. */
const suspectedDuplicate = ref<string>()
const notice = ref('')
const dialog = ref<'rename' | 'remit' | 'remove'>('rename')
const selectedCode = ref('')
const isImporting = ref(false)
const isDialogOpen = ref(false)
const loading = useAction({ concurrent: true })
const restoring = useAction()

const activeUsages = computed(() => (usages.value ?? []).filter(each => !each.department.removed))
const search = ref('')
const shownUsages = computed(() => {
  const typed = search.value.trim().toLowerCase()
  const isExact = ({ department }: DepartmentUse) => Number(department.number?.toLowerCase() === typed)
  return activeUsages.value
    .filter(({ department: { name_zh, name_en, former, number = '' } }) =>
      `${name_zh} ${name_en} ${former} ${number}`.toLowerCase().includes(typed),
    )
    .sort((a, b) => isExact(b) - isExact(a) || Number(!!a.remit) - Number(!!b.remit))
})
const removedDepartments = computed(() =>
  (usages.value ?? []).map(each => each.department).filter(each => each.removed),
)
const selectedUsage = computed(() => activeUsages.value.find(each => each.department.code === selectedCode.value))
const otherDepartments = computed(() =>
  activeUsages.value.filter(each => each !== selectedUsage.value).map(each => each.department),
)
const dialogTitle = computed(() => {
  const name = nameOf(selectedUsage.value?.department)
  return { rename: t.rename, remit: `${t.remit} · ${name}`, remove: t.removing(name) }[dialog.value]
})

const countStaff = ({ code }: DepartmentView) =>
  (staff.value ?? []).filter(each => each.state !== 'closed' && each.department === code).length
const categoryNames = (usage: DepartmentUse) =>
  usage.categories.map(code => nameOf(categoriesByCode.value.get(code)) || code)
const usageSummary = (usage: DepartmentUse) =>
  [
    usage.department.number && t.numbered(usage.department.number),
    usage.remit && t.placeCount(usage.remit.places.length),
    t.categories((usage.remit ?? usage).categories.length),
    t.people(countStaff(usage.department)),
    usage.open_orders && t.orders(usage.open_orders),
  ]
    .filter(Boolean)
    .join(' · ')

const load = () =>
  loading.run(async () => {
    const [usagePage, categoryPage] = await Promise.all([
      api.get('/departments'),
      api.get('/reference/categories'),
      loadStaff(),
    ])
    categoriesByCode.value = new Map(categoryPage.items.map(each => [each.code, each]))
    localCategories.value = usagePage.local_categories ?? {}
    usages.value = usagePage.items
  })
void load()

async function onChanged() {
  await Promise.all([load(), loadPlaces({ reload: true }).catch(() => null)])
  emit('saved')
}

async function onDone(text: string) {
  isDialogOpen.value = false
  notice.value = text
  await onChanged()
}

function openDialog(kind: typeof dialog.value, { code }: DepartmentView) {
  dialog.value = kind
  selectedCode.value = code
  isDialogOpen.value = true
}

async function addDepartment({ distinct = false } = {}) {
  notice.value = ''
  suspectedDuplicate.value = undefined
  try {
    const added = await form.post('/departments', { name_zh: values.name.trim(), distinct })
    void onDone(t.added(nameOf(added)))
  } catch (error) {
    if (error instanceof Problem && error.faults.like) suspectedDuplicate.value = values.name
    throw error
  }
}
const addAnyway = () => form.submit(() => addDepartment({ distinct: true }))

const restore = ({ code }: DepartmentView) =>
  restoring.run(async () => {
    const restored = await api.post(url('/departments/{code}/restoration', { code }), {})
    await onDone(t.restored(nameOf(restored)))
  })
</script>

<template>
  <PageLayout :heading="t.title" narrow>
    <p>
      {{ t.how }}
      <a v-if="canDownload" :href="href(url('/reference/tables/{table}', { table: 'departments' }))" download>
        {{ t.template }}
      </a>
    </p>
    <FileImport v-if="isImporting" only="units" @saved="onChanged" />
    <p v-else>
      <button type="button" class="button" @click="isImporting = true">{{ t.fromFile }}</button>
    </p>
    <slot :changed="onChanged" />
    <AppForm :form="form" :action="addDepartment" :submit-label="t.add" class="inline">
      <TextField v-model="values.name" :label="t.newName" v-bind="AddDepartmentLimits.name_zh" required />
    </AppForm>
    <ErrorMessage :error="restoring.error" />
    <p v-if="suspectedDuplicate === values.name">
      <button type="button" class="button" @click="addAnyway">{{ t.addDistinct }}</button>
    </p>
    <p v-if="notice" role="status">{{ notice }}</p>
    <div v-if="loading.error">
      <ErrorMessage :error="loading.error" />
      <button type="button" class="button" @click="load">{{ words.tryAgain }}</button>
    </div>
    <p v-else-if="!usages">{{ words.loading }}</p>
    <input v-else v-model="search" class="input" type="search" :placeholder="t.find" :aria-label="t.find" />
    <ul>
      <li v-for="each in shownUsages" :key="each.department.code">
        <p>
          <strong>{{ nameOf(each.department) }}</strong>
          {{ ' ' }}
          <span class="soft">{{ usageSummary(each) }}</span>
        </p>
        <button
          v-if="!each.needed && !each.categories.length"
          type="button"
          class="button plain"
          :aria-label="`${t.remit} ${nameOf(each.department)}`"
          @click="openDialog('remit', each.department)"
        >
          {{ t.remit }}
        </button>
        <button
          v-if="!each.needed"
          type="button"
          class="button plain"
          :aria-label="t.removing(nameOf(each.department))"
          @click="openDialog('remove', each.department)"
        >
          {{ t.remove }}
        </button>
        <button
          type="button"
          class="button plain"
          :aria-label="`${t.rename} ${nameOf(each.department)}`"
          @click="openDialog('rename', each.department)"
        >
          {{ t.rename }}
        </button>
      </li>
    </ul>
    <section v-if="removedDepartments.length">
      <h3>{{ t.removedOnes }}</h3>
      <ul>
        <li v-for="each in removedDepartments" :key="each.code">
          <p>{{ nameOf(each) }}</p>
          <button
            type="button"
            class="button plain"
            :aria-label="`${t.restore} ${nameOf(each)}`"
            :disabled="restoring.busy"
            @click="restore(each)"
          >
            {{ t.restore }}
          </button>
        </li>
      </ul>
    </section>
    <Sheet v-model="isDialogOpen" :title="dialogTitle">
      <Rename v-if="selectedUsage && dialog === 'rename'" :department="selectedUsage.department" @done="onDone" />
      <RemitForm
        v-else-if="selectedUsage && dialog === 'remit'"
        :usage="selectedUsage"
        :others="otherDepartments"
        :categories="[...categoriesByCode.values()]"
        :permitted="localCategories"
        @done="onDone"
      />
      <RemoveDepartment
        v-else-if="selectedUsage"
        :usage="selectedUsage"
        :categories="categoryNames(selectedUsage)"
        :others="otherDepartments.filter(each => !each.is_local)"
        :staff-count="countStaff(selectedUsage.department)"
        @moved="onChanged"
        @done="onDone"
      />
    </Sheet>
  </PageLayout>
</template>

<style scoped>
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-m);
}
li {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
}
li p {
  flex: 1;
}
li {
  border-top: 1px solid var(--line);
}
li .soft {
  display: inline-block;
}
strong {
  margin-right: var(--gap-2);
}
</style>
