<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import Offices from '../../district/offices/Offices.vue'
import { t } from '../../district/offices/words'
import { neighbourhood } from '../../place/chosen'
import { navigateWithPrefill } from '../../place/prefill'
import { account, categories, isOffered, places } from '../../session/session'
import { words } from '../../words/words'
import Announced from '../Announced.vue'
import Frame from '../Frame.vue'
import { ERRAND } from './errand'
import Questions from './Questions.vue'

/** A resident's first page, also for those who are on no register. */
const Waiting = defineAsyncComponent(() => import('../decide/Waiting.vue'))
const Watches = defineAsyncComponent(() => import('../../care/Watches.vue'))
const ChooseHome = defineAsyncComponent(() => import('./ChooseHome.vue'))

const isRegistered = computed(() => !!account.value?.community)
const isChoosing = ref(false)
/** Somebody's building stays on their phone: the system is asked about its grid. */
const area = computed(() => {
  const place = places.value.find(({ code }) => code === neighbourhood.value)
  return place?.tier === 'building'
    ? place.parent!
    : places.value.length || isRegistered.value
      ? neighbourhood.value
      : ''
})
const hasErrands = computed(() => categories.value.some(each => each.code === ERRAND && isOffered(each)))
</script>

<template>
  <Frame>
    <div class="stack">
      <h1>{{ words.home }}</h1>
      <a class="button main" href="/report">{{ t.report }}</a>
      <section class="numbers" :aria-label="t.emergency">
        <a v-for="(name, number) in words.emergency" :key="number" class="button" :href="`tel:${number}`"><b>{{ number }}</b><small>{{ name }}</small></a>
      </section>
      <Announced v-if="isRegistered" />
      <Announced v-else-if="area" :place="area" />
      <Questions />
      <template v-if="isRegistered"><Waiting /><Watches /></template>
      <section class="services" :aria-label="t.services">
        <a class="button" href="/nearby">{{ t.nearby }}</a>
        <a class="button" href="/near">{{ t.near }}</a>
        <button v-if="hasErrands" type="button" class="button" @click="navigateWithPrefill('/report', { category: ERRAND })">{{ t.errand }}</button>
        <a v-if="isRegistered" class="button" href="/volunteers">{{ t.volunteers }}</a>
        <a class="button" href="/public/">{{ t.site }}</a>
      </section>
      <Offices :place="area">
        <template v-if="!isRegistered">
          <p v-if="!area">{{ t.chooseHow }}</p>
          <button type="button" class="button" aria-haspopup="dialog" @click="isChoosing = true">{{ area ? t.change : t.choose }}</button>
        </template>
      </Offices>
    </div>
    <ChooseHome v-if="!isRegistered" v-model="isChoosing" />
  </Frame>
</template>

<style scoped>
.main {
  min-height: 4rem;
  font-size: var(--size-xl);
}
.numbers {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(3, minmax(0, 1fr));
}
.numbers .button {
  flex-wrap: wrap;
  gap: 0 var(--gap-1);
  padding: var(--gap-1);
  overflow-wrap: anywhere;
}
.numbers b {
  color: var(--seal);
}
.services {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.services .button {
  flex: 1 1 9rem;
  padding: var(--gap-2);
}
.stack > ul {
  margin-block: 0;
}
</style>
