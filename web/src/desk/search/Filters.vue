<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { attempt } from '../../api/attempt'
import { api } from '../../api/client'
import { SavedFilterLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { categories } from '../../shell/session'
import Sheet from '../../ui/Sheet.vue'
import { nameOf } from '../../words/words'
import Cap from '../Cap.vue'
import { useKeys } from '../keys'
import { communities, streets } from '../queue/names'
import { criteria, searchFor, isRestricted, savedOf, type Criteria } from './criteria'
import { source } from './found'
import { t } from './words'

/** What restricts the search, and the restrictions that somebody has saved. */
const saved = read(() => '/me/filters', { canWait: true })
const { list, states, hasPeriod } = source()
const own = computed(() => saved.answer.value?.items.filter(each => each.list === list) ?? [])
const offered = computed(() => communities.value.filter(each => !criteria.street || each.street === criteria.street))
const saving = ref(false)
const name = ref('')
const sending = attempt()

async function save() {
  await sending.run(async () => {
    await api.put(url('/me/filters/{name}', { name: name.value.trim() }), { body: { list, parameters: savedOf() } })
    saving.value = false
    name.value = ''
    await saved.refresh()
  })
}

const remove = (which: string) =>
  api.delete(url('/me/filters/{name}', { name: which })).then(saved.refresh, saved.refresh)
const open = (at: number) => own.value[at] && searchFor(own.value[at].parameters as Partial<Criteria>)
useKeys([{ keys: ['1', '2', '3'], name: () => t.openSaved, does: key => open(Number(key) - 1) }])
</script>

<template>
  <div class="filters">
    <div class="field">
      <label for="state">{{ t.state }}</label>
      <select id="state" v-model="criteria.state" class="input"><option value="">{{ t.any }}</option><option v-for="(text, value) in states()" :key="value" :value="value">{{ text }}</option></select>
    </div>
    <div class="field">
      <label for="category">{{ t.category }}</label>
      <select id="category" v-model="criteria.category" class="input">
        <option value="">{{ t.any }}</option>
        <option v-for="each in categories.filter(({ parent }) => parent)" :key="each.code" :value="each.code">{{ each.code }} {{ nameOf(each) }}</option>
      </select>
    </div>
    <div v-if="streets.length || criteria.street" class="field">
      <label for="street">{{ t.street }}</label>
      <select id="street" v-model="criteria.street" class="input" @change="criteria.community = ''"><option value="">{{ t.any }}</option><option v-for="each in streets" :key="each">{{ each }}</option></select>
    </div>
    <div class="field">
      <label for="community">{{ t.community }}</label>
      <select id="community" v-model="criteria.community" class="input"><option value="">{{ t.any }}</option><option v-for="each in offered" :key="each.code" :value="each.code">{{ nameOf(each) }}</option></select>
    </div>
    <div v-if="hasPeriod" class="field"><label for="since">{{ t.since }}</label><input id="since" v-model="criteria.since" class="input" type="date"></div>
    <div v-if="hasPeriod" class="field"><label for="until">{{ t.until }}</label><input id="until" v-model="criteria.until" class="input" type="date"></div>
    <div class="field">
      <label for="order">{{ t.order }}</label>
      <select id="order" v-model="criteria.order" class="input"><option value="newest">{{ t.newest }}</option><option value="oldest">{{ t.oldest }}</option></select>
    </div>
    <div v-if="isRestricted()" class="both">
      <button type="button" class="button" @click="saving = true">{{ t.save }}</button>
      <button type="button" class="button plain" @click="searchFor({ q: criteria.q })">{{ t.clear }}</button>
    </div>

    <section :aria-label="t.saved">
      <h2>{{ t.saved }}</h2>
      <p v-if="saved.answer.value && !own.length" class="soft">{{ t.none }}</p>
      <ul>
        <li v-for="(each, index) in own" :key="each.name">
          <button type="button" class="button plain" @click="open(index)">{{ each.name }} <Cap v-if="index < 3" :of="`${index + 1}`" /></button>
          <button type="button" class="button plain" :aria-label="t.remove(each.name)" @click="remove(each.name)">×</button>
        </li>
      </ul>
    </section>

    <Sheet v-model="saving" :title="t.save">
      <form @submit.prevent="save">
        <div class="field">
          <label for="filter-name">{{ t.name }}</label>
          <input id="filter-name" v-model="name" class="input" v-bind="SavedFilterLimits.name" aria-describedby="name-how" autocomplete="off" required autofocus>
          <p id="name-how" class="soft">{{ t.nameHow }}</p>
        </div>
        <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
        <button class="button main">{{ t.save }}</button>
      </form>
    </Sheet>
  </div>
</template>

<style scoped>
.filters,
form {
  display: grid;
  align-content: start;
  gap: var(--gap-3);
  grid-template-columns: minmax(0, 1fr);
}
.both {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
}
h2 {
  margin: var(--gap-3) 0 var(--gap-1);
  font-size: var(--size-m);
}
li {
  display: flex;
  justify-content: space-between;
}
li .button {
  padding: 0 var(--gap-2);
}
</style>
