<script setup lang="ts">
import { ref } from 'vue'
import SearchField from '../../ui/SearchField.vue'
import Frame from '../Frame.vue'
import Historical from '../tickets/Historical.vue'
import Found from './Found.vue'
import Questions from './Questions.vue'
import { t } from './words'

/** Somebody rings again and asks what became of their report. */
const search = ref('')
</script>

<template>
  <Frame :title="t.find">
    <article class="page">
      <header>
        <h2>{{ t.find }}</h2>
        <p class="soft">{{ t.findHow }}</p>
        <SearchField v-model="search" :label="t.findBy" autofocus />
      </header>
      <section><Found :search="search" :nothing="search ? t.notFound : t.noCalls" /></section>
      <Questions :search="search" />
      <div><Historical :search="search" /></div>
    </article>
  </Frame>
</template>

<style scoped>
header {
  padding-top: var(--gap-4);
}
section,
div {
  grid-column: 1 / -1;
}
</style>
