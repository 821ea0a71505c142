<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { attempt } from '../../api/attempt'
import { ReportCaseLimits } from '../../api/lengths'
import { draft } from '../../outbox/draft'
import Person from '../../phone/care/Person.vue'
import Watches from '../../phone/care/Watches.vue'
import { t as care } from '../../phone/care/words'
import Item from '../../phone/decide/Item.vue'
import Nearby from '../../phone/Nearby.vue'
import { t as ofRound } from '../../phone/round/words'
import { storedHomes } from '../../phone/round/stored'
import { gridIn, nowhere, pointOf } from '../../place/place'
import PlaceField from '../../place/PlaceField.vue'
import { dayOf } from '../../words/time'
import { t as ofCalls } from '../calls/words'
import Frame from '../Frame.vue'
import { blank, takeMatter } from './matter'
import PaperForms from './PaperForms.vue'
import { t } from './words'

/** 前台一口受理: one form for whatever somebody comes with, and beside it what is open for their household. */
const form = draft('window', blank(), [])
const fields = form.fields
const homes = read(() => '/round/homes', { isPushed: true, stored: storedHomes }).answer
const round = read(() => '/round').answer
const home = computed(() => homes.value?.items.find(({ code }) => code === fields.value.household))
const open = computed(() => round.value?.items.filter(each => home.value && each.household === home.value.code) ?? [])
const taken = ref('')
const sending = attempt()
const makesCase = computed(() => !fields.value.settled && !['help', 'errand'].includes(fields.value.kind))

/** A matter is at the visitor's home, unless the clerk has said where it is. */
function chooseHome(code: string | null) {
  const { place, household } = fields.value
  const chosen = homes.value?.items.find(each => each.code === code)
  fields.value.household = code
  if (place.grid && place.home?.code !== household) return
  const at = chosen?.building
    ? { grid: chosen.building, home: { code: chosen.code, name_zh: chosen.name_zh, name_en: chosen.name_en } }
    : {}
  fields.value.place = { ...nowhere(), address: place.address, ...at }
}

const submit = () =>
  sending.run(async () => {
    taken.value = ''
    if (!home.value || !fields.value.person) throw new Error(t.needsWho)
    const receipt = await takeMatter(fields.value, home.value)
    taken.value = [t.taken(receipt?.number ?? ''), receipt?.danger && ofCalls.dangerHeard].filter(Boolean).join(' ')
    form.clear()
  })
const print = () => window.print()
</script>

<template>
  <Frame :title="t.title" class="unprinted">
    <article class="page">
      <header>
        <h2>{{ t.title }}</h2>
        <p class="soft">{{ t.how }} <a href="/desk/calls">{{ t.stranger }}</a></p>
      </header>
      <form @submit.prevent="submit">
        <Person v-model="fields.person" :household="fields.household" :label="t.who" @update:household="chooseHome" />
        <fieldset class="field">
          <legend>{{ t.kind }}</legend>
          <div class="wrap">
            <label v-for="(name, code) in t.kinds" :key="code"><input v-model="fields.kind" class="unseen" type="radio" name="kind" :value="code"><span class="button">{{ name }}</span></label>
          </div>
          <p class="soft">{{ t.next[fields.kind] }}</p>
        </fieldset>
        <div class="field">
          <label for="text">{{ t.text }}</label>
          <textarea id="text" v-model="fields.text" class="input" rows="3" v-bind="ReportCaseLimits.text" required />
        </div>
        <label class="tick"><input v-model="fields.settled" type="checkbox"><span>{{ t.settled }}</span></label>
        <PlaceField v-if="makesCase" v-model="fields.place" :hint="ofCalls.atHome" />
        <label v-if="makesCase" class="tick"><input v-model="fields.confidential" type="checkbox"><span>{{ t.confidential }}</span></label>
        <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
        <div class="wrap"><button class="button main" :disabled="sending.busy">{{ t.save }}</button><p role="status">{{ fields.household ? '' : taken }}</p></div>
      </form>
      <section class="beside">
        <h3>{{ t.now }}</h3>
        <p v-if="!home" class="soft">{{ t.nothingOpen }}</p>
        <Watches :of="home ? { household: home.code } : {}" />
        <ul class="stack">
          <Item
            v-for="each in open"
            :key="each.commitment_id"
            :href="each.errand ? `/errands/${each.commitment_id}` : `/diary/${each.household}${each.kind === 'promise' ? `#${each.commitment_id}` : ''}`"
            :title="each.confidential ? ofRound.confidential : each.about"
            note=""
            :state="each.errand?.office ? ofRound.withOffice(each.errand.office) : dayOf(each.due_on)"
          />
        </ul>
        <Nearby v-if="fields.kind === 'report'" :category="null" :point="pointOf(fields.place)" :grid="gridIn(fields.place) ?? home?.grid ?? null" :text="fields.text" />
      </section>
      <section class="history">
        <h3>{{ t.fromPaper }}</h3>
        <div class="wrap">
          <a class="button" href="/diary/new">{{ t.visit }}</a>
          <a class="button" href="/errands/new">{{ ofRound.authorisation }}</a>
          <a class="button" href="/watches/new">{{ care.agree }}</a>
          <a class="button" href="/volunteers">{{ care.volunteers }}</a>
          <a class="button" href="/desk/hearings">{{ t.hearings }}</a>
          <button type="button" class="button plain" @click="print">{{ t.printForms }}</button>
        </div>
      </section>
    </article>
    <PaperForms />
  </Frame>
</template>

<style scoped>
@media (max-width: 59.99rem) {
  header {
    padding-top: var(--gap-4);
  }
}
</style>
