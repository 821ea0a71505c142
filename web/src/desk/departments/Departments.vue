<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { AddDepartmentLimits } from '../../api/lengths'
import { href, url } from '../../api/routes'
import type { CategoryView, DepartmentUse, DepartmentView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Sheet from '../../ui/Sheet.vue'
import { nameOf, words } from '../../words/words'
import { readPlaces, readStaff, staff } from '../accounts/staff'
import Remove from './Remove.vue'
import Rename from './Rename.vue'
import { t } from './words'

/** The district's departments: add, rename, remove and bring back. */
const emit = defineEmits<{ saved: [] }>()

const uses = shallowRef<DepartmentUse[]>()
const categories = shallowRef(new Map<string, CategoryView>())
const name = ref('')
/** The name that was refused as a second spelling, which may be added all the same. */
const doubted = ref<string>()
const said = ref('')
const step = ref<'rename' | 'remove'>('rename')
const chosenCode = ref('')
const isOpen = ref(false)
const loading = useAction({ concurrent: true })
const sending = useAction()

const present = computed(() => (uses.value ?? []).filter(each => !each.department.removed))
const removed = computed(() => (uses.value ?? []).map(each => each.department).filter(each => each.removed))
const chosen = computed(() => present.value.find(each => each.department.code === chosenCode.value))
const others = computed(() => present.value.filter(each => each !== chosen.value).map(each => each.department))

const peopleOf = ({ code }: DepartmentView) =>
  (staff.value ?? []).filter(each => each.state !== 'closed' && each.department === code).length
const categoriesOf = (use: DepartmentUse) => use.categories.map(code => nameOf(categories.value.get(code)) || code)
const hintOf = (use: DepartmentUse) =>
  [
    t.categories(use.categories.length),
    t.people(peopleOf(use.department)),
    use.open_orders && t.orders(use.open_orders),
  ]
    .filter(Boolean)
    .join(' · ')

const load = () =>
  loading.run(async () => {
    const [found, all] = await Promise.all([api.get('/departments'), api.get('/reference/categories'), readStaff()])
    categories.value = new Map(all.items.map(each => [each.code, each]))
    uses.value = found.items
  })
void load()

async function changed() {
  await Promise.all([load(), readPlaces(true).catch(() => null)])
  emit('saved')
}

async function done(text: string) {
  isOpen.value = false
  said.value = text
  await changed()
}

function begin(what: typeof step.value, { code }: DepartmentView) {
  step.value = what
  chosenCode.value = code
  isOpen.value = true
}

function add(distinct: boolean) {
  const given = name.value
  return sending.run(
    async () => {
      said.value = ''
      doubted.value = undefined
      const added = await api.post('/departments', { name_zh: given, distinct })
      name.value = ''
      await done(t.added(nameOf(added)))
    },
    error => {
      if (error instanceof Problem && error.faults.like) doubted.value = given
    },
  )
}

const restore = ({ code }: DepartmentView) =>
  sending.run(async () => {
    const back = await api.post(url('/departments/{code}/restoration', { code }), {})
    await done(t.restored(nameOf(back)))
  })
</script>

<template>
  <article class="departments">
    <h2>{{ t.title }}</h2>
    <p>{{ t.how }} <a :href="href(url('/reference/tables/{table}', { table: 'departments' }))" download>{{ t.template }}</a></p>
    <form @submit.prevent="add(false)">
      <div class="field"><label for="new-department">{{ t.newName }}</label><input id="new-department" v-model.trim="name" class="input" v-bind="AddDepartmentLimits.name_zh" autocomplete="off" required></div>
      <button class="button main" :disabled="sending.busy">{{ t.add }}</button>
    </form>
    <ErrorMessage :error="sending.error" />
    <p v-if="sending.error && doubted === name"><button type="button" class="button" @click="add(true)">{{ t.addDistinct }}</button></p>
    <p v-if="said" role="status">{{ said }}</p>
    <div v-if="loading.error"><p class="fault" role="alert">{{ loading.error }}</p><button type="button" class="button" @click="load">{{ words.tryAgain }}</button></div>
    <p v-else-if="!uses">{{ words.loading }}</p>
    <ul>
      <li v-for="each in present" :key="each.department.code">
        <p><strong>{{ nameOf(each.department) }}</strong> <span class="soft">{{ hintOf(each) }}</span></p>
        <button v-if="!each.needed" type="button" class="button plain" :aria-label="t.removing(nameOf(each.department))" @click="begin('remove', each.department)">{{ t.remove }}</button>
        <button type="button" class="button plain" :aria-label="`${t.rename} ${nameOf(each.department)}`" @click="begin('rename', each.department)">{{ t.rename }}</button>
      </li>
    </ul>
    <section v-if="removed.length">
      <h3>{{ t.removedOnes }}</h3>
      <ul>
        <li v-for="each in removed" :key="each.code">
          <p>{{ nameOf(each) }}</p>
          <button type="button" class="button plain" :aria-label="`${t.restore} ${nameOf(each)}`" :disabled="sending.busy" @click="restore(each)">{{ t.restore }}</button>
        </li>
      </ul>
    </section>
    <Sheet v-model="isOpen" :title="step === 'rename' ? t.rename : t.removing(nameOf(chosen?.department))">
      <Rename v-if="chosen && step === 'rename'" :department="chosen.department" @done="done" />
      <Remove v-else-if="chosen" :use="chosen" :categories="categoriesOf(chosen)" :others="others" :people="peopleOf(chosen.department)" @moved="changed" @done="done" />
    </Sheet>
  </article>
</template>

<style scoped>
.departments {
  display: grid;
  max-width: 62rem;
  margin: 0 auto;
  padding: var(--gap-4);
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
h2 {
  font-size: var(--size-xl);
}
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-m);
}
.departments > form,
li {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
}
.departments > form {
  align-items: flex-end;
}
.field,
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
