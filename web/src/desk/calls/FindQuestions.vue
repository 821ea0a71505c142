<script setup lang="ts">
import { ref } from 'vue'
import { t } from '../../case/calls/words'
import SearchField from '../../ui/SearchField.vue'
import Frame from '../Frame.vue'
import QuestionResults from './QuestionResults.vue'

// Lets clerks search the questions they answered. The hotline's own search already includes them.

const search = ref('')
const questions = ref<InstanceType<typeof QuestionResults>>()
</script>

<template>
  <Frame :title="t.questions">
    <article class="page">
      <header>
        <h2>{{ t.questions }}</h2>
        <SearchField v-model="search" :label="t.findQuestion" autofocus />
        <p v-if="!questions?.hasResults" class="soft" role="status">{{ t.findQuestionHow }}</p>
      </header>
      <div><QuestionResults ref="questions" :search="search" /></div>
    </article>
  </Frame>
</template>

<style scoped>
header {
  display: grid;
  gap: var(--gap-2);
  padding-top: var(--gap-4);
}
div {
  grid-column: 1 / -1;
}
</style>
