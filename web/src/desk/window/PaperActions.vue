<script setup lang="ts">
import { shallowRef, type Component } from 'vue'
import { t as roundWords } from '../../care/round/words'
import { t as care } from '../../care/words'
import { usesPart } from '../../district/district'
import { showsPart } from '../../district/openParts'
import { canPrint } from '../../lib/capabilities'
import PrintOut from '../../print/PrintOut.vue'
import ActionMenu from '../../ui/ActionMenu.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import { t } from './words'

// Links for entering paper forms, and a button that prints blank ones.

const BlankForms = shallowRef<Component>()

async function loadBlankForms() {
  BlankForms.value = (await import('./BlankForms.vue')).default
}
</script>

<template>
  <PageSection :heading="t.otherWork">
    <div class="links">
      <ActionMenu :label="t.fromPaper" align-start>
        <a class="button" href="/diary/new">{{ t.visit }}</a>
        <a class="button" href="/errands/new">{{ roundWords.authorisation }}</a>
        <a v-if="usesPart('care')" class="button" href="/watches/new">{{ care.agree }}</a>
        <a v-if="showsPart('care')" class="button" href="/volunteers">{{ care.volunteers }}</a>
      </ActionMenu>
      <a class="button plain" href="/desk/hearings">{{ t.hearings }}</a>
      <PrintOut class="plain" :label="t.printForms" :prepare="loadBlankForms"><component :is="BlankForms" /></PrintOut>
      <a v-if="canPrint" class="button plain" href="/cards">{{ t.printCards }}</a>
    </div>
  </PageSection>
</template>

<style scoped>
.links {
  display: grid;
  justify-items: start;
  margin: 0 calc(-1 * var(--gap-3));
}
.links > :deep(.button) {
  padding: 0 var(--gap-3);
  font-weight: 400;
  text-align: left;
}
</style>
