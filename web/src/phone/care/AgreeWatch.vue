<script setup lang="ts">
import { ref } from 'vue'
import { AgreeWatchLimits } from '../../api/lengths'
import { draft } from '../../outbox/draft'
import { keep } from '../../outbox/outbox'
import { go } from '../../shell/router'
import Frame from '../Frame.vue'
import Person from './Person.vue'
import { said } from './words'

/** 守望结对: somebody, two neighbours, the days and the hour. */
const HOURS = Array.from({ length: 16 }, (_, at) => at + 6)
const people = [0, 1, 2].map(() => ({ household: null as string | null, id: null as string | null }))
const form = draft('watch', { people, weekdays: [1, 2, 3, 4, 5, 6, 7], hour: 9, about: '', kin: '', signed: false }, [])
const given = form.said
const fault = ref('')

async function agree() {
  const { people: chosen, kin, ...terms } = given.value
  const [elder, ...neighbours] = new Set(chosen.flatMap(({ id }) => id || []))
  fault.value = neighbours.length === 2 && terms.weekdays.length ? '' : said.needsAll
  if (fault.value) return
  const body = { ...terms, weekdays: [...terms.weekdays], person_id: elder!, neighbours, ...(kin.trim() && { kin_phone: kin }) }
  await keep({ kind: 'watch', path: '/watches', title: said.agree, body, draft: form })
  go('/today')
}
</script>

<template>
  <Frame back="/today">
    <form class="stack" @submit.prevent="agree">
      <h1>{{ said.agree }}</h1>
      <Person v-for="(each, at) in given.people" :key="at" v-model="each.id" v-model:household="each.household" :label="[said.elder, ...said.neighbours][at]!" />
      <fieldset class="field">
        <legend>{{ said.days }}</legend>
        <div class="wrap">
          <label v-for="(name, at) in said.weekdays" :key="at"><input v-model="given.weekdays" class="unseen" type="checkbox" :value="at + 1"><span class="button">{{ name }}</span></label>
        </div>
      </fieldset>
      <div class="field">
        <label for="hour">{{ said.hour }}</label>
        <select id="hour" v-model="given.hour" class="input"><option v-for="hour in HOURS" :key="hour" :value="hour">{{ hour }}:00</option></select>
      </div>
      <div class="field">
        <label for="about">{{ said.sign }}</label>
        <input id="about" v-model="given.about" class="input" v-bind="AgreeWatchLimits.about" required :placeholder="said.signHow">
      </div>
      <div class="field">
        <label for="kin">{{ said.kin }}</label>
        <input id="kin" v-model="given.kin" class="input" type="tel" v-bind="AgreeWatchLimits.kin_phone" autocomplete="off">
        <p class="soft">{{ said.kinHow }}</p>
      </div>
      <label class="tick"><input v-model="given.signed" type="checkbox" required><span>{{ said.agreed }}<small class="soft">{{ said.rescue }}</small></span></label>
      <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
      <button class="button main">{{ said.save }}</button>
    </form>
  </Frame>
</template>
