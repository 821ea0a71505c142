<script setup lang="ts">
import type { PhoneHolderView } from '../../api/types'
import { nameOf } from '../../words/words'
import { t } from './words'

/** A link to somebody's page in the register. */
defineProps<{ person: PhoneHolderView }>()
</script>

<template>
  <p><a :href="`/people#${person.person_id}`">{{ person.name }} · {{ person.home ? nameOf({ name_zh: person.home.zh, name_en: person.home.en }) : t.elsewhere }}</a></p>
</template>
